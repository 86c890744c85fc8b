(* A round through a queue list: the queues with their positions, from a start to the end and then from the beginning. *)
From Coq Require Import ZArith List Lia Arith.
From Sidestep Require Import FaultTable Selection.
Import ListNotations.

Definition numbered (l : list queue) : list (nat * queue) := combine (seq 0 (length l)) l.
Definition round_from {A : Type} (p : nat) (l : list A) : list A := skipn p l ++ firstn p l.

Lemma in_round {A} (p : nat) (l : list A) x : In x (round_from p l) <-> In x l.
Proof.
  unfold round_from. rewrite in_app_iff. rewrite <- (firstn_skipn p l) at 3. rewrite in_app_iff. tauto.
Qed.

Lemma in_combine_seq {A} (l : list A) a p q : In (p, q) (combine (seq a (length l)) l) -> nth_error l (p - a) = Some q /\ (a <= p < a + length l)%nat.
Proof.
  revert a. induction l as [|x l IH]; intros a H; simpl in *; [contradiction|].
  destruct H as [H|H].
  - inversion H; subst. rewrite Nat.sub_diag. simpl. split; [reflexivity|lia].
  - apply IH in H. destruct H as [H1 H2]. split; [|lia].
    replace (p - a)%nat with (S (p - S a)) by lia. exact H1.
Qed.

Lemma in_numbered l p q : In (p, q) (numbered l) -> nth_error l p = Some q /\ (p < length l)%nat.
Proof. unfold numbered. intro H. apply in_combine_seq in H. rewrite Nat.sub_0_r in H. intuition lia. Qed.

