(* The translated rule as OCaml, for compare.ml. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Sidestep Require Import Source Producer.
Extraction "rule.ml" step passes_over select_strict broker_slot_of
  position_of broker_attempts_after is_isolated is_rotation.
