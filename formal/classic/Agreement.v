(* Each call of classic_send.h makes the step that SendSpec.v specifies. *)
From Sidestep Require Import SendStatements SendSpecProofs.
Local Opaque MQFaultStrategy_select_one_message_queue MQFaultStrategy_update_fault_item.
Local Opaque SendLoop_times_total SendLoop_end_attempt.

Lemma defaults_agree : send_has_java_defaults.
Proof. repeat split. Qed.

Lemma selection_agrees : selection_step cpp classic.
Proof.
  intros o strategy n queue start limit result final random now [Timeout _].
  cbn. rewrite times_total_value. destruct (_ || _); [easy|]. cbn.
  destruct (value (select _ _ _)). now replace (_ <? 0) with false by lia.
Qed.

Lemma report_agrees : report_step cpp classic.
Proof.
  intros o strategy n queue start limit result what code now. cbv zeta.
  rewrite <- end_attempt_value with (retryable := value (is_always_retried code)) by (cbn; lia).
  each_kind what; lazy -[is_always_retried Z.sub]; reflexivity.
Qed.

Lemma send_agrees : send_meets_specification.
Proof. now apply (steps_agree _ _ selection_agrees report_agrees). Qed.
