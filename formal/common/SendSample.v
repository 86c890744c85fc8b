(* Inputs of a send, for examples and counterexamples. *)
From Sidestep Require Export SendRuns.

(* The default options with another number of retries. *)
Definition sample_progress retries := P.set_retry_times_when_send_failed P.default retries.

(* Each attempt takes 100 ms and has the same outcome. There are no other threads. *)
Definition repeating what code n := Build_environment 0 (100 * n) id what code (100 * n + 100) id.

Lemma defaults_are_valid : valid_options default_options. Proof. easy. Qed.
