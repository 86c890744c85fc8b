(* The translated functions, by the names that record.h prints. *)
open Rule

(* The proofs assume `is_turn`. *)
let select_in_turn view cursor =
  let turn = view.SelectionView.turn in
  if not (is_turn view.SelectionView.table.size_of turn) then
    failwith "the core has built a turn that is_turn refuses";
  select_strict view cursor

let functions =
  Obj.[ ("step", repr strictSend_step); ("select_strict", repr select_in_turn); ("seat_of", repr seat_of); ("place_of", repr place_of);
        ("mark_after", repr mark_after); ("is_isolated", repr is_isolated) ]
