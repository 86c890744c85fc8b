(* The translated algorithm as OCaml, for compare.ml. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Sidestep Require Import Source.
Extraction "rule.ml" MQFaultStrategy_select_one_message_queue MQFaultStrategy_update_fault_item
  LatencyFaultTolerance_pick_one_at_least Send_next_attempt Send_report SendLoop_end_only_attempt.
