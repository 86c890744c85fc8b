(* The translated algorithm as OCaml, for compare.ml. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Sidestep Require Import Source.
Extraction "rule.ml" select_one_message_queue update_fault_item remove pick_one_at_least
  next_attempt report end_only_attempt.
