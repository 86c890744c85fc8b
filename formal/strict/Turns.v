(* The turn: distance_to() finds a broker's next queue without a search. *)
From Sidestep Require Import Basics.

Notation seat_at t place := (TurnEntry.seat (get (Turn.entries t) place)).
Notation index_at t place := (TurnEntry.index (get (Turn.entries t) place)).
Notation seated t seat := (get (Turn.brokers t) seat).
Notation queues_at t seat := (TurnBroker.queues (seated t seat)).
Notation place_at t seat index := (get (TurnBroker.places (seated t seat)) index).

(* A valid turn: its sizes are in range, places and queues correspond one to one, and it is sorted. *)
Record turn_ok brokers t : Prop := {
  sizes : 0 <= Turn.seats t <= Turn.size t /\ Turn.size t <= 65536 /\ size_of (Turn.entries t) = Turn.size t /\
    size_of (Turn.brokers t) = Turn.seats t;
  of_seat : forall s, 0 <= s < Turn.seats t ->
    0 <= TurnBroker.id (seated t s) < brokers /\ 1 <= queues_at t s <= 65536 /\ size_of (TurnBroker.places (seated t s)) = queues_at t s;
  of_queue : forall s k, 0 <= s < Turn.seats t -> 0 <= k < queues_at t s ->
    0 <= place_at t s k < Turn.size t /\ seat_at t (place_at t s k) = s /\ index_at t (place_at t s k) = k;
  of_place : forall p, 0 <= p < Turn.size t ->
    0 <= seat_at t p < Turn.seats t /\ 0 <= index_at t p < queues_at t (seat_at t p) /\ place_at t (seat_at t p) (index_at t p) = p;
  sorted : forall p, 0 < p < Turn.size t -> value (comes_before t (get (Turn.entries t) (p - 1)) (get (Turn.entries t) p)) = true }.
Arguments sizes {_ _}. Arguments of_seat {_ _}. Arguments of_queue {_ _}. Arguments of_place {_ _}. Arguments sorted {_ _}.

(* A turn that passes the test `is_turn` is valid. *)
Lemma is_turn_ok brokers t : is_turn brokers t = true -> turn_ok brokers t.
Proof.
  unfold is_turn, within. rewrite !andb_true_iff, !all_true. intros [[Sizes Seats] Places].
  split; [lia|intros s S; specialize (Seats s S)|intros s k S K; specialize (Seats s S)|intros p P; specialize (Places p P)|
          intros p P; specialize (Places p ltac:(lia))]; rewrite ?andb_true_iff, ?all_true in *; unpack; try lia; auto.
  match goal with All : forall i, _ <= _ < queues_at _ s -> _ |- _ => specialize (All k ltac:(lia)) end. lia.
Qed.

(* The steps through a turn of `size` places. *)
Definition steps size from to := if from <=? to then to - from else to + size - from.

Lemma rem_wraps x size : 0 <= x < 2 * size -> Z.rem x size = if x <? size then x else x - size.
Proof. intros. symmetry. by_cases; [apply Z.rem_unique with 0|apply Z.rem_unique with 1]; lia. Qed.

(* place_of() maps any cursor to a place of the turn, and leaves a cursor within the turn as it is. *)
Lemma place_of_spec cursor size :
  -2147483648 <= cursor < i32_end -> 1 <= size <= 65536 ->
    gives (place_of cursor size) (fun p => 0 <= p < size /\ (0 <= cursor < size -> p = cursor)).
Proof.
  intros. pose proof (Z.rem_bound_abs cursor size). pose proof (Z.rem_small cursor size).
  enter. execute; rewrite ?(rem_wraps (_ + _)) by lia; arithmetic.
Qed.
#[global] Arguments place_of : simpl never.

(* seat_of() gives one of the n seats. *)
Lemma seat_of_spec i n : 0 <= i < n -> n <= 65536 -> gives (seat_of i n) (fun seat => 0 <= seat < n).
Proof. intros. enter. execute; Z.quot_rem_to_equations; lia. Qed.

Section InATurn.
Context {brokers t} (Ok : turn_ok brokers t).

Lemma key_range p : 0 <= p < Turn.size t -> 0 <= index_at t p * Turn.seats t /\
  index_at t p * Turn.seats t + seat_at t p < queues_at t (seat_at t p) * Turn.seats t <= 4294967296.
Proof. intros P. destruct (of_place Ok p P) as (S & ? & _). destruct (of_seat Ok _ S) as (_ & ? & _). destruct (sizes Ok) as (? & ? & _).
nia. Qed.

(* comes_before() has no undefined behaviour for any two queues of the turn. *)
Lemma comes_before_safe p q : 0 <= p < Turn.size t -> 0 <= q < Turn.size t ->
  safe (comes_before t (get (Turn.entries t) p) (get (Turn.entries t) q)).
Proof.
  intros P Q. pose proof (key_range p P). pose proof (key_range q Q). pose proof (sizes Ok).
  destruct (of_place Ok p P) as (S & _), (of_place Ok q Q) as (S' & _).
  destruct (of_seat Ok _ S) as (_ & ? & _), (of_seat Ok _ S') as (_ & ? & _).
  assert (Product : forall key n, 0 <= key <= 4294967296 -> 0 <= n <= 65536 -> 0 <= key * n <= 281474976710656) by (clear; nia).
  pose proof (Product (index_at t p * Turn.seats t + seat_at t p) (queues_at t (seat_at t q))).
  pose proof (Product (index_at t q * Turn.seats t + seat_at t q) (queues_at t (seat_at t p))).
  apply (proj1 (B := True)). change (gives (comes_before t (get (Turn.entries t) p) (get (Turn.entries t) q)) (fun _ => True)). enter.
  now execute.
Qed.

Notation key_at p := (index_at t p * Turn.seats t + seat_at t p).
Lemma keys_grow p d : 0 <= d -> 0 <= p -> p + d < Turn.size t ->
  key_at p * queues_at t (seat_at t (p + d)) <= key_at (p + d) * queues_at t (seat_at t p).
Proof.
  intros D. pattern d. apply natlike_ind; [rewrite Z.add_0_r; lia| |exact D]. clear d D. intros d D Before P Q.
  specialize (Before P ltac:(lia)). set (q := p + Z.succ d) in *. pose proof (sorted Ok q ltac:(lia)) as Next.
  replace (q - 1) with (p + d) in Next by lia.
  assert (Queues : forall x, 0 <= x < Turn.size t -> 0 < queues_at t (seat_at t x)) by (intros x X; pose proof (of_place Ok x X); lia).
  assert (Step : key_at (p + d) * queues_at t (seat_at t q) <= key_at q * queues_at t (seat_at t (p + d)))
    by (revert Next; clear; cbn; by_cases; cbn; lia).
  pose proof (Queues p ltac:(lia)) as A. pose proof (Queues (p + d) ltac:(lia)) as B. pose proof (Queues q ltac:(lia)) as C.
  revert Before Step A B C. generalize (key_at p), (key_at (p + d)), (key_at q). clear. intros. apply (Z.mul_le_mono_pos_r _ _ _ B). nia.
Qed.

(* The queue with the smaller key has the earlier place in the turn. *)
Lemma smaller_key s k s' k' :
  0 <= s < Turn.seats t -> 0 <= k < queues_at t s -> 0 <= s' < Turn.seats t -> 0 <= k' < queues_at t s' ->
  (k * Turn.seats t + s) * queues_at t s' < (k' * Turn.seats t + s') * queues_at t s -> place_at t s k < place_at t s' k'.
Proof.
  intros S K S' K' Less. destruct (of_queue Ok s k S K) as (P & Seat & Index), (of_queue Ok s' k' S' K') as (P' & Seat' & Index').
  destruct (Z.lt_total (place_at t s k) (place_at t s' k')) as [|[Same|Later]];
    [auto|rewrite Same in *; assert (s = s' /\ k = k') as [-> ->] by lia; lia|].
  pose proof (keys_grow (place_at t s' k') (place_at t s k - place_at t s' k')) as Before.
  rewrite Zplus_minus, Seat, Seat', Index, Index' in Before. lia.
Qed.

(* d is the number of steps from the cursor to the next queue of the broker at seat s. *)
Definition is_distance cursor s d :=
  (exists p, 0 <= p < Turn.size t /\ seat_at t p = s /\ d = steps (Turn.size t) cursor p) /\
  forall p, 0 <= p < Turn.size t -> seat_at t p = s -> d <= steps (Turn.size t) cursor p.

(* distance_to() gives the number of steps from the cursor to the broker's next queue. *)
Lemma distance_to_spec cursor s : 0 <= cursor < Turn.size t -> 0 <= s < Turn.seats t ->
  gives (distance_to t cursor (seated t s)) (is_distance cursor s).
Proof.
  intros C S. pose proof (key_range cursor C) as Key. destruct (of_place Ok cursor C) as (S0 & K0 & At).
  pose proof (of_seat Ok _ S0) as (_ & Q0 & _). pose proof (of_seat Ok _ S) as (_ & Q & Size). pose proof (sizes Ok) as Sizes.
  set (n := Turn.seats t) in *. set (q := queues_at t s) in *. set (q0 := queues_at t (seat_at t cursor)) in *.
  set (key := index_at t cursor * n + seat_at t cursor) in *. set (k := Z.quot (Z.quot (key * q) n) q0).
  assert (Product : 0 <= key * q <= 281474976710656) by (clear - Key Q S0; nia).
  assert (Floor : k * (n * q0) <= key * q < (k + 1) * (n * q0)).
  { unfold k. rewrite Z.quot_quot by lia. assert (0 < n * q0) by nia. clear - Product H. Z.quot_rem_to_equations. lia. }
  assert (K : 0 <= k < q) by (clear - Floor Key Q Product; nia).
  assert (Order : forall i j, 0 <= i -> i < j < q -> place_at t s i < place_at t s j).
  { intros. apply smaller_key; try (fold q n; lia). fold q n. apply Z.mul_lt_mono_pos_r; [lia|]. clear - S H0. nia. }
  assert (Earlier : forall i, 0 <= i < k -> place_at t s i < cursor).
  { intros i I. rewrite <- At. apply smaller_key; try (fold q q0 n; lia). fold q q0 n key. assert (i * n + s < k * n) by (clear - I S; nia).
    clear - H Floor Q0. nia. }
  assert (Later : forall i, k < i < q -> cursor < place_at t s i).
  { intros i I. rewrite <- At at 1. apply smaller_key; try (fold q q0 n; lia). fold q q0 n key.
    assert ((k + 1) * n <= i * n + s) by (clear - I S; nia). clear - H Floor Q0. nia. }
  assert (Least : forall j d, 0 <= j < q -> d = steps (Turn.size t) cursor (place_at t s j) ->
                  (forall i, 0 <= i < q -> d <= steps (Turn.size t) cursor (place_at t s i)) -> is_distance cursor s d).
  { intros j d J D All. split; [exists (place_at t s j); pose proof (of_queue Ok s j S J); tauto|].
    intros p P Seat. destruct (of_place Ok p P) as (_ & I & Place). rewrite Seat in *. rewrite <- Place. auto. }
  assert (Places : forall i, 0 <= i < q -> 0 <= place_at t s i < Turn.size t) by (intros; now apply (of_queue Ok)).
  pose proof (Places 0) as P0. pose proof (Places k) as Pk. pose proof (Places (k + 1)) as Pk1. pose proof (Later (k + 1)) as Next.
  pose proof (Earlier 0) as First.
  enter. do 4 statement; fold n q q0.
  replace (Z.quot (Z.quot _ n) q0) with k by (unfold k, key; do 2 f_equal; lia). clearbody k key. clear Floor Product Key At.
  execute; rewrite ?(Z.add_comm 1 k); try (exfalso; lia).
  all: assert (k = 0 -> place_at t s 0 = place_at t s k) by (now intros ->).
  all: lazymatch goal with |- context [place_at _ _ ?j] => apply (Least j) end; unfold steps; try arithmetic.
  all: intros i I; pose proof (Places i I); pose proof (Earlier i); pose proof (Order 0 i); pose proof (Order k i);
    pose proof (Order (k + 1) i).
  all: assert (i = 0 \/ i = k \/ i = k + 1 \/ i <> 0 /\ i <> k /\ i <> k + 1) as [->|[->|[->|?]]] by lia; arithmetic.
Qed.
End InATurn.
#[global] Arguments distance_to : simpl never.
