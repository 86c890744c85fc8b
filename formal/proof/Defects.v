(* Known defects of the Java releases that no property covers. Each theorem shows one defect in a concrete example. *)
From Coq Require Import ZArith List Bool Lia.
From Sidestep Require Import Index Choices FaultTable Selection World SendChoices Blame Properties Witnesses.
Import ListNotations.
Open Scope Z_scope.

(* Consecutive selections in one world. *)
Fixpoint selections (c : choices) (w : world) (os : list broker) (r : request) (k : nat) : list answer * world :=
  match k with
  | O => ([], w)
  | S k => let (a, w1) := select_in c w 0 0 os r in let (rest, w2) := selections c w1 os r k in (a :: rest, w2)
  end.
Definition world_of (l : list queue) (h : broker -> item) (w : Z) (x : Z) (y : option Z) : world :=
  {| table := h; infos := fun _ => {| listed := l; slots := fun _ => Some x; nums := fun _ => Some w |}; pick_slots := fun _ => y; entropy := [] |}.
Definition only_a_isolated : broker -> item := fun x => if same a x then isolated else fresh.

(* Up to 4.7.1 a retry stays with the broker that failed. Broker a is isolated and b has no fault item. After two retries the entry of b in
   the list is replaced by a queue of a. *)
Theorem D1_sticky_retry : let (answers, w) := selections row_4_0_0 (world_of [(a, 0); (b, 0)] only_a_isolated 1 0 None) [a] (after_attempts true a [a]) 2 in
  answers = [Chosen (a, 0); Chosen (a, 0)] /\ listed (infos w 0) = [(a, 0); (a, 0)].
Proof. vm_compute. auto. Qed.

(* Up to 5.1.3 with all brokers isolated, each call takes three steps of the counter. So one queue of three gets every message. *)
Theorem D4_stride v : java v -> walks v ->
  exists q, fst (selections (row v) (world_of [(a, 0); (a, 1); (a, 2)] none_available 3 0 None) [a] (first_attempt true) 6) = repeat (Chosen q) 6.
Proof. intros J W. each_release J; excluded W; eexists; vm_compute; reflexivity. Qed.

(* 4.8.0: at its largest value the counter alternates between two values, and plain selection reaches only two positions. *)
Theorem D6_counter_stuck : forall k, let c := Nat.iter k (stored T2) int_max in c = int_max \/ c = int_min.
Proof.
  intro k. cbv zeta. induction k as [|k [IH|IH]]; simpl; [left; reflexivity|rewrite IH; right; vm_compute; reflexivity|rewrite IH; left; vm_compute; reflexivity].
Qed.

(* 4.8.0 to 4.9.3: the selection returns a queue with a negative id. *)
Theorem D6_negative_id v : java v -> In (counter (row v)) [T2; T3] -> exists x i,
  fst (select_in (row v) (world_of [(a, 0)] none_available 3 x None) 0 0 [a] (first_attempt true)) = Chosen (a, i) /\ i < 0.
Proof.
  intros J K. revert K. each_release J; intro K; cbn in K; try (exfalso; repeat (destruct K as [K|K]; try discriminate K); contradiction).
  all: first [exists 2147483645, (-2); vm_compute; split; congruence | exists 2147483646, (-2); vm_compute; split; congruence
    | exists 2147483644, (-2); vm_compute; split; congruence | exists 2147483647, (-2); vm_compute; split; congruence ].
Qed.

(* 5.1.1 to 5.1.3: the walk avoids the last broker, but the pick may return it. *)
Theorem D9_picked_last v : java v -> walks v -> last_means (row v) = LastAvoided ->
  result (select (row v) (three none_available [a; b; c] one_each) (after_attempts true a [a]) (standing_at 0)) = Chosen (a, 0).
Proof. intros J W. each_release J; excluded W; intro L; try discriminate L; vm_compute; reflexivity. Qed.

(* Up to 5.1.3: two brokers have four queues each, and a is isolated. In eight calls the first queue of b is chosen five times. Skew.v has
   the formula. *)
Theorem D3_first_healthy_queue v : java v -> walks v ->
  let w := {| queues := built [{| d_broker := a; d_nums := 4; d_writable := true; d_master := true |};
                               {| d_broker := b; d_nums := 4; d_writable := true; d_master := true |}];
              health := only_a_isolated; order := []; write_nums := one_each |} in
  map (fun q => occurrences q (chosen_among (run v w (first_attempt true) 8 (standing_at 2)))) (queues w) = [0; 0; 0; 0; 5; 1; 1; 1]%nat.
Proof. intros J W. each_release J; excluded W; vm_compute; reflexivity. Qed.

(* From 5.1.4: a and b are isolated, and the counter is at 2^31 - 3. The selection chooses b and never looks at c, which is available. *)
Theorem wrap_misses_the_available_one v : java v -> fallback (row v) = Tiers ->
  result (select (row v) (three only_c_available [] one_each) (first_attempt true) (standing_at 2147483645)) = Chosen (b, 0).
Proof. intros J T. each_release J; excluded T; vm_compute; reflexivity. Qed.
