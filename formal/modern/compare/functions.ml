(* The translated functions, by the names that calls.cpp prints. They call all the others. *)
open Rule

let functions =
  Obj.[ ("select_one_message_queue", repr mQFaultStrategy_select_one_message_queue);
        ("update_fault_item", repr mQFaultStrategy_update_fault_item);
        ("remove", repr latencyFaultTolerance_remove);
        ("pick_one_at_least", repr latencyFaultTolerance_pick_one_at_least);
        ("next_attempt", repr send_next_attempt);
        ("report", repr send_report);
        ("end_only_attempt", repr sendLoop_end_only_attempt) ]
