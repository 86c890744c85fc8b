(* A producer with any number of brokers, topics and sends, and an observer who watches it. *)
From Sidestep Require Import Machine Source Observer Properties StrategySpec Invariant.

(* What can happen to a producer. *)
Inductive input :=
| Route (topic : Z) (rotation : Rotation.t) (cursor : Z)  (* a new list, and any cursor *)
| Forget (broker : Z)                                     (* the producer removes a fault item *)
| Event (send topic time : Z) (e : SendEvent.t).          (* the clock may go back *)

(* A producer's settings, and its inputs in order. *)
Record history := { broker_count : Z; tolerance_setting : Z; inputs : list input }.

(* A topic's rotation and cursor, and how often each queue was passed over. *)
Record topic := { rotation_of : Rotation.t; cursor_of : Z; passed : reason -> Z -> Z }.

(* One send: the rule's state, and the observer's record once it has begun. *)
Record caller := { state_of : Send.t; watched : option send }.

(* The whole state. `known` and `counted` are the observer's brokers and selections. *)
Record world := { table_of : FaultTable.t; known : Z -> broker; counted : Z;
                  topics : Z -> topic; callers : Z -> caller }.

(* A producer that has no fault items, no queues and no sends yet. *)
Definition new_world h :=
  {| table_of := new_table (broker_count h) (tolerance_setting h);
     known _ := new_broker;
     counted := 0;
     topics _ := Build_topic Rotation.default 0 (fun _ _ => 0);
     callers _ := Build_caller Send.default None |}.

(* The public classes refuse other events, so a history skips them. The last two limits would take
   centuries to reach. *)
Definition is_well_formed w x :=
  let brokers := size_of (FaultTable.items (table_of w)) in
  match x with
  | Route _ rotation cursor => is_rotation brokers rotation && within (-2^31) cursor (2^31)
  | Forget _ => true
  | Event id _ time e =>
    let r := SendEvent.request e in
    within 0 time (2^61) &&
    within 0 (SendEvent.what e) (AttemptOutcome.written + 1) &&
    within (1 - 2^61) (SendRequest.timeout r) (2^61) &&
    (SendRequest.attempt_timeout r <? 2^61) &&
    within 0 (SendRequest.retries r) (2^31) &&
    (SendRequest.explicit_queue r ==> within 0 (Queue.broker (SendRequest.queue r)) brokers) &&
    (size_of (AttemptLog.attempts (Send.log (state_of (callers w id)))) <? 2^31 - 1) &&
    (counted w <? 2^63 - 1)
  end.

(* Whether the send must take the event. *)
Definition must_take (s : option send) e :=
  match s with
  | None => SendEvent.kind e =? SendEventKind.begin
  | Some s =>
    negb (has_finished (log s)) &&
    negb (SendEvent.kind e =? SendEventKind.begin) &&
    (is_about_attempt e ==>
       within 0 (subject e) (count (log s)) && is_open (attempts s (subject e)))
  end.

(* The rule's reply to an event: the result of step(), and which brokers were isolated. *)
Record reply := { stepped : Transition.t; was_isolated : Z -> bool }.

(* Calls step(). The isolations are those after handle() has recorded the event. *)
Definition reply_to send table rotation cursor e time :=
  do next <- step send table rotation cursor e time;
  let handled := snd (value (EventHandler_handle (EventHandler.make send table time) e)) in
  ret (Build_reply next (isolated_in (EventHandler.table handled) rotation time)).

(* The queue of a send's latest attempt. *)
Definition last_queue send :=
  let made := AttemptLog.attempts (Send.log send) in
  AttemptState.queue (get made (size_of made - 1)).

(* The transition that the observer sees when the rule gives the reply r to the event e. *)
Definition transition_of w (c : caller) (t : topic) time e (r : reply) :=
  let s :=
    match watched c with
    | Some s => s
    | None => Build_send (SendEvent.request e) time (fun _ => no_attempt) []
    end in
  let before := Build_ghost_state (known w) (counted w) s in
  let delayed := on_send (observe_delay time) before in
  let fits := must_take (watched c) e in
  {| now := time;
     tolerance := FaultTable.tolerance (table_of w);
     topic_list := rotation_of t;
     event := e;
     fits := fits;
     ghost := if fits then observe_event e time delayed else before;
     passed_over := passed t;
     action := Transition.action (stepped r);
     queue := last_queue (Transition.send (stepped r));
     position := Transition.position (stepped r);
     isolated := was_isolated r |}.

(* The world after the rule's reply to an event, and the transition. *)
Definition after_reply w id name time e r :=
  let c := callers w id in
  let t := topics w name in
  let m := transition_of w c t time e r in
  let n := observe_action m in
  let t := Build_topic (rotation_of t) (Transition.cursor (stepped r)) (passed_over_now m) in
  let c :=
    Build_caller (Transition.send (stepped r)) (if fits m then Some (the_send n) else watched c) in
  (Build_world (Transition.table (stepped r)) (brokers n) (selections n)
               (update (topics w) name t) (update (callers w) id c), [m]).

(* The world after an input, and its transition, if it has one. *)
Definition apply_input w x : checked (world * list transition) :=
  if negb (is_well_formed w x) then ret (w, [])
  else
    match x with
    | Route name rotation cursor =>
      ret
        (Build_world (table_of w) (known w) (counted w)
           (update (topics w) name (Build_topic rotation cursor (fun _ _ => 0))) (callers w),
         [])
    | Forget b =>
      ret
        (Build_world
           (FaultTable.set_items (table_of w)
              (put (FaultTable.items (table_of w)) b FaultItem.default))
           (update (known w) b new_broker) (counted w) (topics w) (callers w),
         [])
    | Event id name time e =>
      let c := callers w id in
      let t := topics w name in
      do r <- reply_to (state_of c) (table_of w) (rotation_of t) (cursor_of t) e time;
      ret (after_reply w id name time e r)
    end.

(* The transitions of these inputs, in their order. *)
Fixpoint run_from w xs : checked (list transition) :=
  match xs with
  | [] => ret []
  | x :: rest => do (w, first) <- apply_input w x; do later <- run_from w rest; ret (first ++ later)
  end.

(* The transitions of a history. *)
Definition run h := run_from (new_world h) (inputs h).

(* The tolerance is in the range that strict::Strategy accepts. *)
Definition has_valid_tolerance h := 1 <= tolerance_setting h <= 1000000.

(* The property holds at each transition of this history. *)
Definition holds_in (property : transition -> bool) h := forallb property (value (run h)).

(* The property holds at each transition of each history whose tolerance is valid. *)
Definition always property :=
  forall h,
  has_valid_tolerance h ->
  holds_in property h = true.
