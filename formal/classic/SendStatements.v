(* What is claimed about the send loop of src/sidestep/core/classic_send.h.
   Read SendSpec.v and SendRuns.v in formal/common first. *)
From Sidestep Require Export Statements SendRuns.

(* The fault strategy of `classic` has no reset of the counter and no flag `reachable`. *)
Definition classic := {|
  is_modern := false;
  select_queue s last _ _ now := value (select s last now);
  update_item s broker latency isolation _ now :=
    value (call_update s broker latency isolation now)
|}.

(* The translated loop, which takes no cap and no random number. *)
Definition cpp := {|
  make_send strategy p _ := Sender.make strategy p;
  next_attempt s _ now := call_next_attempt s now
|}.

(* A valid strategy with this number of brokers. *)
Definition is_strategy brokers s := ok s /\ L.brokers (table s) = brokers.

(* The claims of SendRuns.v, for this loop. *)
Definition send_meets_specification := meets_specification cpp classic.
Definition stored_requires_a_store_status := every_send cpp stored_only_if_confirmed.
Definition send_ends_within_its_attempts := every_send cpp ends_within_its_attempts.
Definition send_uses_its_retries := every_send cpp (uses_its_retries classic).
Definition send_has_no_undefined_behaviour := is_defined cpp is_strategy.

(* A send whose caller sets nothing has Java's default options. *)
Definition send_has_java_defaults := Send.progress Send.default = new_progress default_options.
