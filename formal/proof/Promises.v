(* What strict promises: S1 to S11 of formal/properties/strict.md. A statement that begins with `forall` speaks of every list, every fault
   table and every moment. Most statements have the rule as their argument, so that wrong rules can be shown to break them (planted). *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import FaultTable Selection World Properties Observe StrictSelect Send Retry StrictSend StrictWorld.
Import ListNotations.
Open Scope Z_scope.

(* ---- One selection ---- *)

Definition selector := scene -> cursors -> option queue * cursors.

Definition can_take (v : scene) (q : queue) : Prop := In q (listed_queues v) /\ has_refused (marks v (fst q)) = false.
Definition last_try (v : scene) (q : queue) : Z := tried_last (marks v (fst q)).
Definition is_free (v : scene) (q : queue) : Prop := isolated_until (items v (fst q)) <= at_moment v.
Definition is_reachable (v : scene) (q : queue) : Prop := is_free v q \/ reachable (items v (fst q)) = true.

(* Of all candidates q', the chosen queue q has the broker whose last attempt is longest ago, or that has none. Of equals, an unreachable
   broker is the worst, and an isolated one is worse than an available one, unless the list needs it. *)
Definition S1 (select : selector) : Prop := forall v s q q', fst (select v s) = Some q -> can_take v q' ->
  last_try v q <= last_try v q' /\
  (last_try v q = last_try v q' ->
     (needed v <> NeedsAll -> is_reachable v q' -> is_reachable v q) /\ (needed v = NeedsNone -> is_free v q' -> is_free v q)).

(* If the list needs isolated brokers, the result is the same as if these were not isolated. Otherwise an available broker is better than an
   isolated one. *)
Definition freed (it : item) : item :=
  {| isolated_until := never; blamed_at := blamed_at it; latency := latency it; busy_at := busy_at it; next_check := next_check it;
     present := present it; reachable := reachable it; probing := probing it; unanswered := unanswered it |}.
Definition without_needed_isolations (v : scene) : scene :=
  let is_needed it := match needed v with NeedsNone => false | NeedsReachable => reachable it | NeedsAll => true end in
  {| listed_queues := listed_queues v; items := fun b => if is_needed (items v b) then freed (items v b) else items v b;
     marks := marks v; at_moment := at_moment v |}.
Definition S2 (select : selector) : Prop := forall v s, 0 <= at_moment v ->
  (needed v <> NeedsNone -> select v s = select (without_needed_isolations v) s) /\
  (needed v = NeedsNone -> forall q q', fst (select v s) = Some q -> can_take v q' -> last_try v q = last_try v q' -> is_free v q' -> is_free v q).

Definition S3 (select : selector) : Prop := forall v s,
  (forall q, fst (select v s) = Some q -> can_take v q) /\
  ((exists q, can_take v q) -> exists q, fst (select v s) = Some q).

(* The fault table, all lists, and the cursors of all other topics stay. Without a candidate this cursor stays, too. *)
Definition S4 (select_in : world -> Z -> (broker -> mark) -> Z -> option queue * world) : Prop := forall w key m now,
  let (q, w') := select_in w key m now in
  (forall b, table w' b = table w b) /\
  (forall k, listed (infos w' k) = listed (infos w k)) /\
  (forall k, k <> key -> slots (infos w' k) = slots (infos w k)) /\
  (q = None -> forall s, slots (infos w' key) s = slots (infos w key) s).

(* While nothing else changes, m rounds give m messages to each of the best queues. A queue that is listed twice gets twice as many. *)
Definition as_good (v : scene) (q : queue) : bool :=
  negb (has_refused (marks v (fst q))) &&
  forallb (fun q' => has_refused (marks v (fst q')) || negb (better (rank v (fst q')) (rank v (fst q)))) (listed_queues v).
Definition best_queues (v : scene) : list queue := filter (as_good v) (listed_queues v).
Fixpoint selections (select : selector) (v : scene) (n : nat) (s : cursors) : list queue :=
  match n with
  | O => []
  | S n => match fst (select v s) with Some q => [q] | None => [] end ++ selections select v n (snd (select v s))
  end.
Definition S5 (select : selector) : Prop := forall v s m q,
  occurrences q (selections select v (m * length (best_queues v)) s) = (m * occurrences q (best_queues v))%nat.

(* ---- The fault item of one broker ---- *)

Definition updater := item -> strict_observation -> item.
Definition duration_of (l : ladder) (x : exchange) : Z := earns (observe_strict l x).

(* What happens at one broker: an observation, or the start of an attempt at the moment t with the limit lim. `waits`: the attempt waits for
   an answer. *)
Inductive deed := Saw (x : exchange) | Starts (waits : bool) (t lim : Z).
Definition item_after (update : updater) (l : ladder) (ds : list deed) : item :=
  fold_left (fun it d => match d with Saw x => update it (observe_strict l x) | Starts waits t lim => note_attempt l waits it t lim end) ds fresh.

(* x answers a request that was sent at or before the last blame, and x does not blame a reachable broker. *)
Definition is_old (l : ladder) (before : item) (x : exchange) : bool :=
  match x_what x with
  | Answer | BrokerError => (x_sent x <=? blamed_at before) && negb (reachable before && (0 <? duration_of l x))
  | _ => false
  end.
Definition good_answer (x : exchange) : Prop := x_source x = BySend /\ x_what x = Answer.
(* The broker could not be connected to, and now it answers a probe. *)
Definition is_back (before : item) (x : exchange) : Prop :=
  x_source x = ByProbe /\ (x_what x = Answer \/ x_what x = BrokerError) /\ reachable before = false /\ unanswered before = false.

(* After any history ds, an old answer changes nothing. A blame ends at seen + d, or at the old end if that is
   later. Every other observation keeps the end of the isolation, with two exceptions.
   The start of an attempt keeps it, too, unless the attempt is a trial. *)
Definition S6 (update : updater) : Prop := forall l ds,
  let before := item_after update l ds in
  (forall x, let after := update before (observe_strict l x) in
    if is_old l before x then after = before else
    blamed_at after = (if 0 <? duration_of l x then Z.max (blamed_at before) (x_seen x) else blamed_at before) /\
    (0 < duration_of l x -> isolated_until after = Z.max (isolated_until before) (x_seen x + duration_of l x)) /\
    (duration_of l x <= 0 ->
       isolated_until after = isolated_until before \/
       (isolated_until after = x_seen x /\ x_seen x < isolated_until before /\ (good_answer x \/ is_back before x)))) /\
  (forall waits t lim, let after := note_attempt l waits before t lim in
    if waits && negb (reachable before) && (isolated_until before <=? t) && (0 <? error l)
    then isolated_until after = t + Z.min lim (error l) /\ reachable after = true /\ blamed_at after = blamed_at before
    else after = before).

Definition S7 (update : updater) : Prop := forall l it x,
  In (x_what x) [ClosedReused; NoAddress; NoTime; BadArgument; FlowControl; Interrupted; Cancelled; HandedOff] \/
  (x_what x = BrokerError /\ x_code x = 215) ->
  update it (observe_strict l x) = it.

(* ---- Names and dates ---- *)

(* The brokers of v' have other names, given by f. *)
Definition renamed_by (f : broker -> broker) (v v' : scene) : Prop :=
  listed_queues v' = map (renamed_queue f) (listed_queues v) /\ at_moment v' = at_moment v /\
  forall b, items v' (f b) = items v b /\ marks v' (f b) = marks v b.
Definition later (k : Z) (x : exchange) : exchange :=
  {| x_source := x_source x; x_what := x_what x; x_code := x_code x; x_sent := x_sent x + k; x_seen := x_seen x + k; x_cap := x_cap x |}.
Definition deed_later (k : Z) (d : deed) : deed := match d with Saw x => Saw (later k x) | Starts waits t lim => Starts waits (t + k) lim end.
Definition is_moment (k t : Z) : Prop := 0 <= t /\ 0 <= t + k.
Definition has_moments (k : Z) (d : deed) : Prop :=
  match d with Saw x => is_moment k (x_sent x) /\ is_moment k (x_seen x) | Starts _ t lim => is_moment k t /\ 0 <= lim end.
(* Everything in v' happened k ms later than in v. `seen`: the history of each broker. *)
Definition moved_by (update : updater) (l : ladder) (k : Z) (seen : broker -> list deed) (v v' : scene) : Prop :=
  listed_queues v' = listed_queues v /\ marks v' = marks v /\ at_moment v' = at_moment v + k /\ is_moment k (at_moment v) /\
  forall b, Forall (has_moments k) (seen b) /\
            items v b = item_after update l (seen b) /\ items v' b = item_after update l (map (deed_later k) (seen b)).
Definition S11 (select : selector) (update : updater) : Prop :=
  (forall f v v' s, (forall a b, f a = f b -> a = b) -> renamed_by f v v' ->
     select v' s = (option_map (renamed_queue f) (fst (select v s)), snd (select v s))) /\
  (forall l k seen v v' s, moved_by update l k seen v v' -> select v' s = select v s).

(* ---- The whole life of a send. Lists, health, cursors and the clock may change in any way between its events. ---- *)

Definition rule := sender -> Z -> event -> world -> sender * outcome * world.
(* Every event comes from outside, except the answer to a selection. *)
Definition outside (e : event) : Prop := match e with Selected _ _ => False | _ => True end.

(* One event: its moment, the world before and after it, the send before and after it, and what the send did. *)
Record happening := { moment : Z; happened : event; before : world; was : sender; did : outcome; became : sender; after_it : world }.

Inductive life (r : rule) : list happening -> sender -> Prop :=
  | unborn : life r [] not_begun
  | lives_on hs d t e w d' o w' : life r hs d -> outside e -> r d t e w = (d', o, w') ->
      life r (hs ++ [{| moment := t; happened := e; before := w; was := d; did := o; became := d'; after_it := w' |}]) d'.

(* The number of the last attempt at a broker; 0: none. *)
Definition last_attempt (hs : list happening) (b : broker) : Z :=
  fold_left (fun n h => match does (did h) with Attempt q _ n' => if same (fst q) b then n' else n | _ => n end) hs 0.
(* Whether the broker can't take the message, since the last fresh route. *)
Definition refused_by (hs : list happening) (b : broker) : bool :=
  fold_left (fun x h => negb (fresh_route (did h)) && (x || match refuses (did h) with Some b' => same b' b | None => false end)) hs false.
Definition scene_at (key : Z) (past : list happening) (h : happening) : scene :=
  {| listed_queues := listed (infos (before h) key); items := table (after_it h);
     marks := fun b => {| tried_last := last_attempt past b; has_refused := refused_by (past ++ [h]) b |}; at_moment := moment h |}.

(* S1 and S3 for each attempt of a send that may choose its queue. A message that goes to the same queue again is no new choice [SL-85]. *)
Definition chooses (h : happening) : Prop := named (rq (machine (became h))) = None /\
  match happened h with Observed w code => goes_again (machine (was h)) (moment h) w code = false | _ => True end.
Definition S1_send (r : rule) (key : Z) : Prop := forall past h d q lim n, life r (past ++ [h]) d -> does (did h) = Attempt q lim n -> chooses h ->
  let v := scene_at key past h in
  can_take v q /\
  forall q', can_take v q' -> last_try v q <= last_try v q' /\
    (last_try v q = last_try v q' ->
       (needed v <> NeedsAll -> is_reachable v q' -> is_reachable v q) /\ (needed v = NeedsNone -> is_free v q' -> is_free v q)).

(* An event changes the health of no broker except the one that it says something about, and the one that gets an attempt. *)
Definition S7_send (r : rule) : Prop := forall past h d b, life r (past ++ [h]) d ->
  match does (did h) with Attempt q _ _ => fst q <> b | _ => True end ->
  match booked (did h) with Some (b', o) => b' <> b \/ reaches o = NoChange | None => True end -> table (after_it h) b = table (before h) b.

(* The latest store status that a broker answered. An event that does not fit the send counts for nothing. *)
Definition status_after (x : option Z) (e : event) (o : outcome) : option Z :=
  match e, does o with _, Ignore => x | Observed Answer code, _ => Some code | _, _ => x end.
Definition last_status (hs : list happening) : option Z := fold_left (fun x h => status_after x (happened h) (did h)) hs None.
Definition S10 (r : rule) : Prop := forall past h d en code n k x y, life r (past ++ [h]) d -> does (did h) = Finish en code n k x y ->
  match last_status (past ++ [h]) with Some status => en = Answered /\ code = status | None => en <> Answered end.

(* 1 if an event shows that the attempt in flight may have reached its broker. A message that goes to the same queue again is still the same
   attempt [SL-85]. *)
Definition may_have_reached (s : send) (now : Z) (e : event) (o : outcome) : Z :=
  match booked o, e with
  | None, _ => 0
  | _, Observed w code => if goes_again s now w code then 0 else if may_have_arrived w (handed (latest s)) then 1 else 0
  | _, _ => if handed (latest s) then 1 else 0
  end.
Definition reached_brokers (hs : list happening) : Z :=
  fold_left (fun n h => n + may_have_reached (machine (was h)) (moment h) (happened h) (did h)) hs 0.
Definition in_flight (d : sender) : Z := match at_phase (machine d) with InFlight => 1 | _ => 0 end.
Definition is_outcome (h : happening) : bool := match does (did h) with Finish _ _ _ _ _ _ => true | _ => false end.

Definition S9 (r : rule) : Prop := forall hs d, life r hs d ->
  let s := machine d in
  let left t := timeout (rq s) - Z.max 0 (t - started s) in (* [SL-66] *)
  reached_brokers hs + in_flight d <= strict_attempts (rq s) /\
  (forall past h q lim n, hs = past ++ [h] -> does (did h) = Attempt q lim n -> least_time <= left (moment h) /\ lim <= left (moment h)) /\
  (* one outcome at most, and it ends the send *)
  length (filter is_outcome hs) = (match at_phase s with Done => 1 | _ => 0 end)%nat /\
  (* A timer at or after the end of the budget brings the outcome. *)
  (forall t w, at_phase s <> Idle -> at_phase s <> Done -> started s + timeout (rq s) <= t ->
     exists d' o w' en code n x y, r d t Timer w = (d', o, w') /\ does o = Finish en code n 1 x y).

(* The errors after which another attempt would not help. *)
Definition hopeless (s : send) (e : event) : Prop :=
  match e with
  | Begin r => running r = false \/ invalid r <> None
  | LookedUp r => r <> GotQueues /\ at_phase s <> Refreshing
  | Observed BrokerError code => final (rq s) code = true
  | Observed w _ => In w [BadArgument; FlowControl; Interrupted; Cancelled]
  | _ => False
  end.
Definition S8 (r : rule) (key : Z) : Prop := forall past h d en code n k x y, life r (past ++ [h]) d -> does (did h) = Finish en code n k x y ->
  en <> Answered -> en <> HandedOver ->
  let s := machine d in
  timeout (rq s) - Z.max 0 (moment h - started s) < least_time \/
  strict_attempts (rq s) <= reached_brokers (past ++ [h]) \/
  (forall q, ~ can_take (scene_at key past h) q) \/
  hopeless (machine (was h)) (happened h).
