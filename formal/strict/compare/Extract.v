(* The translated rule as OCaml, for compare.ml. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Sidestep Require Import Source Producer.
Extraction "rule.ml" StrictSend_step select_strict seat_of place_of mark_after is_isolated is_turn.
