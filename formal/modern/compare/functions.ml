(* The translated functions, by the names that calls.cpp prints. They call all the others. *)
open Rule

let functions =
  Obj.[ ("select_one_message_queue", repr select_one_message_queue);
        ("update_fault_item", repr update_fault_item);
        ("remove", repr remove);
        ("pick_one_at_least", repr pick_one_at_least);
        ("next_attempt", repr next_attempt);
        ("has_attempt", repr has_attempt);
        ("report", repr report);
        ("end_only_attempt", repr end_only_attempt) ]
