(* Facts about the observer's record of a send. This file reads no function of the rule. *)
From Sidestep Require Import Basics.

Notation has_open s := (some_attempt s is_open).

Lemma log_ranges r l :
  0 <= ends l /\ 0 <= count l /\ count l - ends l <= reached r l <= count l /\
  possible_copies l <= reached r l.
Proof.
  induction l as [|[|what code| | |] l IH]; cbn [ends count reached possible_copies]; try lia.
  unfold leaves_no_copy, is_throttled. arithmetic.
Qed.

Lemma count_range l : 0 <= count l.
Proof. apply (log_ranges SendRequest.default). Qed.

Lemma some_attempt_needs_one s test : some_attempt s test = true -> 0 < count (log s).
Proof. intros (i & ? & _)%any_true. lia. Qed.

(* ---- The number of open attempts ---- *)

Definition open_among n (attempts : Z -> attempt) :=
  loop 0 n (fun i found => found + Z.b2z (is_open (attempts i))) 0.

Lemma open_among_last n f : 0 <= n -> open_among (n + 1) f = open_among n f + Z.b2z (is_open (f n)).
Proof. intros. unfold open_among. now rewrite loop_last. Qed.

Lemma open_among_range f : forall n, 0 <= n ->
  0 <= open_among n f <= n /\ any n (fun i => is_open (f i)) = (0 <? open_among n f).
Proof.
  apply natlike_ind; [now split|]. intros n N [? Any]. unfold any, Z.succ in *.
  rewrite open_among_last, loop_last, Any by lia. clear Any. lia.
Qed.

Lemma open_among_update f i a : 0 <= i -> forall n, 0 <= n ->
  open_among n (update f i a) =
  open_among n f + if i <? n then Z.b2z (is_open a) - Z.b2z (is_open (f i)) else 0.
Proof.
  intros I. apply natlike_ind; [now decide_ifs|]. intros n N IH. unfold Z.succ.
  rewrite !open_among_last, IH by lia. clear IH. unfold update.
  destruct (Z.eqb_spec n i) as [->|]; arithmetic.
Qed.
Arguments open_among : simpl never.

(* Each attempt is open, or the log has its end. *)
Definition is_counted s := open_among (count (log s)) (attempts s) + ends (log s) = count (log s).

Lemma counted_open {s} : is_counted s ->
  ends (log s) <= count (log s) /\ has_open s = (ends (log s) <? count (log s)).
Proof.
  unfold is_counted, some_attempt.
  destruct (open_among_range (attempts s) _ (count_range (log s))) as [? ->]. lia.
Qed.

Lemma counted_closed {s} i :
  is_counted s -> 0 <= i < count (log s) -> is_open (attempts s i) = false -> 0 < ends (log s).
Proof.
  unfold is_counted. intros Counted I Closed.
  destruct (open_among_range (update (attempts s) i (changed no_attempt 0 true false)) _
              (count_range (log s))) as [Range _].
  rewrite open_among_update, Closed in Range by lia. cbn in Range. arithmetic.
Qed.
