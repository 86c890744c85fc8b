(* The ghost state of the properties: what an observer records about a producer, from its events and
   actions alone. Times are in ms. This file takes only the types of events and actions from
   Source.v. It calls no function of the rule, and reads no fault item. *)
From Sidestep Require Import Machine Source.

(* Whether from <= x < to. *)
Definition within from x to := (from <=? x) && (x <? to).

(* A time before all others. *)
Definition never := -1.

(* The time between two points; 0 if the clock was set back. *)
Definition elapsed_since (since now : Z) := Z.max (now - since) 0.

(* Waits of more than 1000 s all count alike. *)
Definition waited (since now : Z) := Z.min (elapsed_since since now) 1000000.

(* ---- A send ---- *)

(* One attempt of a send. *)
Record attempt := {
  target : Z;            (* the broker *)
  since : Z;             (* the start, or the latest write *)
  time_at_start : Z;     (* the time that the send had left *)
  is_open : bool;
  revisits : bool;        (* the send had tried this broker before *)
  stalled : bool }.      (* the client stalled: see `observe_delay` *)

(* The placeholder for an attempt that has not started. *)
Definition no_attempt := Build_attempt 0 0 0 false false false.

(* An entry in the log of a send. *)
Inductive entry :=
| Started | Ended (what code : Z) | Routed (has_queues : bool)
| TimerDue (time : Z) | Finished.

(* A send. Its log has the newest entry first. Attempts are numbered from 0. *)
Record send := { request : SendRequest.t; began : Z; attempts : Z -> attempt; log : list entry }.

(* The send with one more log entry. *)
Definition append_log e s :=
  {| request := request s; began := began s; attempts := attempts s; log := e :: log s |}.

(* The send with other attempts. *)
Definition with_attempts f s :=
  {| request := request s; began := began s; attempts := f; log := log s |}.

(* The attempt with new values for three of its fields. *)
Definition changed (a : attempt) since is_open stalled :=
  Build_attempt (target a) since (time_at_start a) is_open (revisits a) stalled.

(* The number of attempts that have started. *)
Fixpoint count log :=
  match log with [] => 0 | Started :: l => count l + 1 | _ :: l => count l end.

(* When the latest timer is due. *)
Fixpoint timer_due log :=
  match log with [] => 0 | TimerDue time :: _ => time | _ :: l => timer_due l end.

(* The send has returned its result. *)
Fixpoint has_finished log :=
  match log with
  | [] => false
  | Finished :: _ => true
  | _ :: l => has_finished l
  end.

(* The send expects no response. *)
Definition is_oneway s := SendRequest.mode (request s) =? Mode.oneway.

(* The user has named the queue. *)
Definition is_named s := SendRequest.explicit_queue (request s).

(* What remains of the send's timeout. *)
Definition time_left s now := SendRequest.timeout (request s) - elapsed_since (began s) now.

(* One of the send's attempts passes the test. *)
Definition some_attempt s (test : attempt -> bool) :=
  any (count (log s)) (fun i => test (attempts s i)).

(* The send has made an attempt at this broker. *)
Definition has_tried s broker := some_attempt s (fun a => target a =? broker).

(* ---- A broker ---- *)

(* What the end of an attempt has shown of a broker. *)
Inductive result :=
| Untried
| Stored (least most : Z)      (* status OK, with a latency between `least` and `most` *)
| NotDurable                   (* stored with another status *)
| Busy                         (* the code 2 *)
| Failed                       (* code 14, a connection failure, or 8 message errors in a row *)
| Abandoned (silence : Z)      (* the broker had not responded for so long *)
| Unknown.

(* The history of a broker. *)
Record broker := {
  last : result; before : result;  (* its two latest results *)
  message_errors : Z;              (* since it stored a message; at most 8 *)
  busy_at : Z;
  tried_at : Z; tried_after : Z;   (* the time and the selection count of its latest attempt *)
  unanswered_since : Z }.          (* the start of the first attempt since an attempt has ended *)

(* A broker without any attempt. *)
Definition new_broker := Build_broker Untried Untried 0 never never 0 never.

(* Its latest result is a confirmation, with any status. *)
Definition has_stored b := match last b with Stored _ _ | NotDurable => true | _ => false end.

(* No attempt at the broker has had a result. *)
Definition has_no_result b := match last b with Untried => true | _ => false end.

(* It has responded with a message error since it stored a message. *)
Definition has_message_errors b := message_errors b >? 0.

(* It has responded with the code 2 within the last 10 s. *)
Definition was_busy_at now b := negb (busy_at b =? never) && (now - busy_at b <? 10000).

(* How long the broker has been unresponsive. *)
Definition silence_of b now :=
  if unanswered_since b =? never then 0 else waited (unanswered_since b) now.

(* The broker after the start of an attempt. *)
Definition observe_start time selections b :=
  Build_broker (last b) (before b) (message_errors b) (busy_at b) (Z.max (tried_at b) time)
    selections (if unanswered_since b =? never then time else unanswered_since b).

(* The broker after the result r. *)
Definition observe_result r now b :=
  Build_broker r (last b)
    (match r with Stored _ _ | NotDurable => 0 | _ => message_errors b end)
    (match r with Busy => now | _ => busy_at b end) (tried_at b) (tried_after b) never.

(* The broker after an attempt that ends its silence, but has no result. *)
Definition observe_no_result message_errors b :=
  Build_broker (last b) (before b) message_errors (busy_at b) (tried_at b) (tried_after b) never.

(* Connecting has failed. *)
Definition no_connection what :=
  (what =? AttemptOutcome.connect_refused) ||
  (what =? AttemptOutcome.connect_timed_out) ||
  (what =? AttemptOutcome.name_not_resolved).

(* The write failed, the response was invalid, or a new connection was closed. *)
Definition broken_connection what :=
  (what =? AttemptOutcome.send_failed) ||
  (what =? AttemptOutcome.undecodable) ||
  (what =? AttemptOutcome.closed_fresh).

(* The ways in which the end of an attempt can affect its broker's history. *)
Inductive feedback := Result (r : result) | MessageError | Unanswered | Nothing.

(* What the end of an attempt says about the broker. One message counts only once as a message
   error of a broker. *)
Definition feedback_of (a : attempt) what code now :=
  let wait := waited (since a) now in
  let least := if stalled a then 0 else wait in
  let rejection := if revisits a then Nothing else MessageError in
  if what =? AttemptOutcome.response then
    Result (if code =? 0 then Stored least wait else NotDurable)
  else if what =? AttemptOutcome.broker_error then
    if code =? 2 then Result Busy else if code =? 14 then Result Failed else rejection
  else if what =? AttemptOutcome.no_address then rejection
  else if no_connection what || broken_connection what then Result Failed
  else if (what =? AttemptOutcome.timed_out) && negb (stalled a) then Unanswered
  else Nothing.

(* The history of a broker after the feedback of one attempt. An unanswered attempt does not count
   if the broker has responded to others meanwhile. *)
Definition observe_feedback feedback (a : attempt) now b :=
  match feedback with
  | Result r => observe_result r now b
  | MessageError => if message_errors b <? 7 then observe_no_result (message_errors b + 1) b
                else observe_result Failed now (observe_no_result 8 b)
  | Unanswered => if silence_of b now <? waited (since a) now then b
                  else observe_result (Abandoned (silence_of b now)) now b
  | Nothing => observe_no_result (message_errors b) b
  end.

(* A oneway attempt expects no response, so it counts only if it ends with feedback. *)
Definition observe_end (oneway : bool) feedback a now selections b :=
  if oneway then
    match feedback with
    | Nothing => b
    | _ => observe_feedback feedback a now (observe_start (since a) selections b)
    end
  else observe_feedback feedback a now b.

(* After a oneway write, nobody knows whether a broker still fails. *)
Definition observe_write b :=
  match last b with
  | Failed =>
    Build_broker Unknown Unknown (message_errors b) (busy_at b) (tried_at b) (tried_after b)
      (unanswered_since b)
  | _ => b
  end.

(* ---- One event of a send, and the action that follows ---- *)

(* What the observer knows. *)
Record ghost_state := { brokers : Z -> broker; selections : Z; the_send : send }.

(* The event is a cancellation or an interruption. *)
Definition aborts e :=
  (SendEvent.kind e =? SendEventKind.observed) &&
  ((SendEvent.what e =? AttemptOutcome.cancelled) ||
   (SendEvent.what e =? AttemptOutcome.interrupted)).

(* The event is any other report of the transport. *)
Definition is_about_attempt e := (SendEvent.kind e =? SendEventKind.observed) && negb (aborts e).

(* It reports that a request was written to the socket. *)
Definition is_write e := is_about_attempt e && (SendEvent.what e =? AttemptOutcome.written).

(* The attempt that the event is about. An event counts attempts from 1. *)
Definition subject e := SendEvent.attempt e - 1.

(* Closes attempt i, and records what its end says about the broker. *)
Definition end_attempt i what code now (n : ghost_state) :=
  let s := the_send n in
  let a := attempts s i in
  {| brokers :=
       update (brokers n) (target a)
         (observe_end (is_oneway s) (feedback_of a what code now) a now (selections n)
            (brokers n (target a)));
     selections := selections n;
     the_send := with_attempts (update (attempts s) i (changed a (since a) false (stalled a))) s |}.

(* Applies f to the send. *)
Definition on_send f (n : ghost_state) :=
  Build_ghost_state (brokers n) (selections n) (f (the_send n)).

(* Applies f to the broker b. *)
Definition on_broker b f (n : ghost_state) :=
  Build_ghost_state (update (brokers n) b (f (brokers n b))) (selections n) (the_send n).

(* An event more than 100 ms after the timer was due marks the attempts as stalled. *)
Definition observe_delay now s :=
  if now - timer_due (log s) >? 100 then
    with_attempts (fun i => let a := attempts s i in changed a (since a) (is_open a) true) s
  else s.

(* The ghost state after an event: the result of a route query, a write, or the end of an
   attempt. *)
Definition observe_event e now (n : ghost_state) :=
  let i := subject e in
  let a := attempts (the_send n) i in
  if SendEvent.kind e =? SendEventKind.route_queried then
    on_send (append_log (Routed (SendEvent.route_query e =? RouteQueryResult.queues))) n
  else if is_write e then
    let n :=
      on_send
        (fun s => with_attempts (update (attempts s) i (changed a now (is_open a) (stalled a))) s)
        n in
    if is_oneway (the_send n) then
      on_broker (target a) observe_write (end_attempt i AttemptOutcome.written 0 now n)
    else n
  else if is_about_attempt e then
    on_send (append_log (Ended (SendEvent.what e) (SendEvent.code e)))
      (end_attempt i (SendEvent.what e) (SendEvent.code e) now n)
  else n.

(* The ghost state after an attempt has started. *)
Definition start_attempt queue now (n : ghost_state) :=
  let broker := Queue.broker queue in
  let s := the_send n in
  let selections := if is_named s then selections n else selections n + 1 in
  let a := Build_attempt broker now (time_left s now) true (has_tried s broker) false in
  {| brokers :=
       if is_oneway s then brokers n
       else update (brokers n) broker (observe_start now selections (brokers n broker));
     selections := selections;
     the_send := append_log Started (with_attempts (update (attempts s) (count (log s)) a) s) |}.

(* Ends each open attempt as timed out. *)
Definition abandon_attempts now (n : ghost_state) :=
  loop 0 (count (log (the_send n)))
    (fun i n =>
       if is_open (attempts (the_send n) i) then end_attempt i AttemptOutcome.timed_out 0 now n
       else n)
    n.

(* A queue is named by its position in the topic's rotation, 0 .. queues - 1. *)
Definition queues (list : Rotation.t) := size_of (Rotation.entries list).

(* The brokers of the list are in the slots 0 .. slots - 1. *)
Definition slots (list : Rotation.t) := size_of (Rotation.brokers list).
Definition broker_in (list : Rotation.t) slot := get (Rotation.brokers list) slot.

(* The message queue at a position, and its broker. *)
Definition queue_at (list : Rotation.t) queue :=
  RotationEntry.queue (get (Rotation.entries list) queue).
Definition broker_of (list : Rotation.t) queue := Queue.broker (queue_at list queue).

(* Where the caller finds this queue in the topic's list. *)
Definition list_position_of (list : Rotation.t) queue :=
  RotationEntry.list_position (get (Rotation.entries list) queue).

(* A broker of the list passes the test. *)
Definition some_broker (list : Rotation.t) (test : Z -> bool) :=
  any (slots list) (fun slot => test (broker_in list slot)).

(* The three reasons for which a broker is entitled to its share: properties 3, 5 and 6.
   `AsFastAfter` is `AsFast`, but only since the latest first attempt at another queue. *)
Inductive reason := Recovered | AsFast | AfterOutlier | AsFastAfter (queue : Z).

(* An event of a send, and the action that follows it. *)
Record transition := {
  now : Z; tolerance : Z; topic_list : Rotation.t;
  event : SendEvent.t;
  fits : bool;                     (* the send waits for this event *)
  ghost : ghost_state;             (* with the event, without the action *)
  passed_over : reason -> Z -> Z;  (* by queue: see `passed_over_now` in Properties.v *)
  action : SendAction.t;
  queue : Queue.t;                 (* where the action `attempt` goes *)
  position : Z;                    (* of that queue, if the rule has chosen it *)
  isolated : Z -> bool }.          (* by broker; only property 1 and `may_revisit` read this *)

(* The send that the transition belongs to. *)
Definition send_at m := the_send (ghost m).

(* The action is of this kind. *)
Definition does m kind := SendAction.kind (action m) =? kind.

(* The list has a broker that the send has not tried. *)
Definition has_untried_broker m :=
  some_broker (topic_list m) (fun b => negb (has_tried (send_at m) b)).

(* The broker tells the client to go away. *)
Definition is_go_away what code := (what =? AttemptOutcome.broker_error) && (code =? 1500).

(* The number of attempts whose end the transport has reported. *)
Fixpoint ends log := match log with [] => 0 | Ended _ _ :: l => ends l + 1 | _ :: l => ends l end.

(* The latest of them needs only a new connection. *)
Fixpoint needs_new_connection log :=
  match log with
  | [] => false
  | Ended what code :: _ => (what =? AttemptOutcome.closed_reused) || is_go_away what code
  | _ :: l => needs_new_connection l
  end.

(* [ST-14] The exception to property 4: an attempt has ended, another one is open or the send needs
   only a new connection, and each untried broker is isolated. The send may then revisit a
   broker. *)
Definition may_revisit m :=
  (0 <? ends (log (send_at m))) &&
  (some_attempt (send_at m) is_open || needs_new_connection (log (send_at m))) &&
  negb (some_broker (topic_list m) (fun b => negb (has_tried (send_at m) b || isolated m b))).

(* The ghost state after the action of a transition. *)
Definition observe_action m :=
  let timer := on_send (append_log (TimerDue (now m + SendAction.timer_delay (action m)))) in
  if does m SendActionKind.finish then
    on_send (append_log Finished) (abandon_attempts (now m) (ghost m))
  else if does m SendActionKind.attempt then timer (start_attempt (queue m) (now m) (ghost m))
  else if does m SendActionKind.route_query || does m SendActionKind.wait then timer (ghost m)
  else ghost m.
