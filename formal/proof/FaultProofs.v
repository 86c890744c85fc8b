(* The fault table of strict keeps the promises S6 and S7. *)
From Coq Require Import ZArith List Bool Lia.
From Sidestep Require Import FaultTable Selection World Observe StrictSelect Send Retry StrictSend StrictWorld Promises SelectionProofs.
Import ListNotations.
Open Scope Z_scope.

(* Makes one goal for each row of the table FT-11 and each branch of the update. *)
Ltac each_observation it x :=
  unfold is_old, duration_of, update_strict, observe_strict;
  destruct (x_what x), (x_source x), (x_code x =? 215), (reachable it), (unanswered it); cbn; compare_numbers; cbn.

Theorem S6_holds : S6 update_strict.
Proof.
  intros l xs it. clearbody it. split.
  - intro x. cbv zeta. unfold good_answer, is_back. destruct (Z_lt_le_dec (x_seen x) (isolated_until it));
      each_observation it x; try reflexivity; (split; [lia|]); split; intro D; try lia; try (left; lia); right; repeat split; auto 6; lia.
  - intros waits t lim after. unfold after, note_attempt. destruct (_ && (0 <? _)); cbn; auto.
Qed.

Lemma says_nothing_changes_nothing it o : reaches o = NoChange -> update_strict it o = it.
Proof. intro N. unfold update_strict. rewrite N. reflexivity. Qed.

Theorem S7_holds : S7 update_strict.
Proof.
  intros l it x I. apply says_nothing_changes_nothing. unfold observe_strict. destruct I as [I|[-> ->]]; [|reflexivity].
  cbn in I. repeat destruct I as [<-|I]; try reflexivity. contradiction.
Qed.

Section Send.
  Variables (l : ladder) (key : Z).

  Lemma advance_table d t e w d' o w' : advance l key d t e w = (d', o, w') -> table w' = table_after (table w) o.
  Proof.
    unfold advance. destruct (step l (machine d) t e) as [m o1].
    destruct (does o1) eqn:A; try (intro H; inversion H; subst; reflexivity).
    unfold select_strict_in. destruct (select_strict _ _) as [q left]. destruct (step l m t _) as [m' o2]. intro H. inversion H. reflexivity.
  Qed.

  Theorem S7_send_holds : S7_send (advance_with_trial l key).
  Proof.
    intros past h d b L T H. inversion L as [|? ? ? ? ? ? ? ? _ _ A E]; [destruct past; discriminate|].
    apply app_inj_tail in E. destruct E as [_ <-]. cbn in *. unfold advance_with_trial in A. destruct (advance l key _ _ _ _) as [[d1 o1] w1] eqn:A1.
    inversion A. subst. cbn. apply advance_table in A1.
    assert (with_trial l (s_mode (rq (machine d))) t (table w1) o b = table w1 b) as ->.
    { unfold with_trial. destruct (does o); try reflexivity. unfold at_broker, same. destruct (Pos.eqb_spec (fst q) b); [contradiction|reflexivity]. }
    rewrite A1. unfold table_after. destruct (booked o) as [[b' x]|]; [|reflexivity]. unfold at_broker, same.
    destruct (Pos.eqb_spec b' b) as [->|N]; [|reflexivity]. apply says_nothing_changes_nothing. destruct H as [H|H]; [contradiction|exact H].
  Qed.
End Send.
