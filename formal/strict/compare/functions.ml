(* The translated functions, by the names that record.h prints. *)
open Rule

(* The proofs assume `is_rotation`. *)
let select_in_rotation view cursor =
  let rotation = view.SelectionView.rotation in
  if not (is_rotation view.SelectionView.table.size_of rotation) then
    failwith "the core has built a rotation that is_rotation refuses";
  select_strict view cursor

let functions =
  Obj.[ ("step", repr step); ("select_strict", repr select_in_rotation); ("broker_slot_of", repr broker_slot_of); ("position_of", repr position_of);
        ("broker_attempts_after", repr broker_attempts_after); ("is_isolated", repr is_isolated);
        ("passes_over", repr passes_over) ]
