(* The translated rule as OCaml, for compare.ml. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Sidestep Require Import Source Producer.
Extraction "rule.ml" StrictSend_step select_strict seat_of place_of mark_after result_of record_attempt record_result is_isolated is_turn.
