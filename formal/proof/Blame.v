(* How the Java releases record their observations (spec/releases/send-loop.md, src/core/releases/send_update.h). *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import Index Choices FaultTable SendChoices.
Import ListNotations.
Open Scope Z_scope.

Inductive mode := Sync | Async | Oneway.
Definition is_async (m : mode) : bool := match m with Async => true | _ => false end.
Definition is_sync (m : mode) : bool := match m with Sync => true | _ => false end.
Definition is_oneway (m : mode) : bool := match m with Oneway => true | _ => false end.

(* None: the observation is not recorded. Otherwise the pair (isolation, reachable). *)
Definition update := option (bool * bool).

(* [SL-50] *)
Definition record_loop (c : send_choices) (m : mode) (detector_on : bool) (w : what) : update :=
  match w with
  | Answer | Interrupted => Some (false, true)
  | HandedOff => if is_sync m then None else Some (false, true)
  | NoAddress | BadArgument => Some (client_error_isolates c, true)
  | BrokerError => Some (true, false)
  | Undecodable | Cancelled => None
  | _ => Some (true, negb (detector_flag c && detector_on))
  end.

(* [SL-51] *)
Definition record_async (c : send_choices) (detector_on : bool) (w : what) : update :=
  match w with
  | ConnectRefused | ConnectTimedOut | NameNotResolved | NoTime =>
      Some (true, match dispatch c with CaughtHere => false | _ => true end)
  | FlowControl => Some (true, match own_limit c with LimitDispatch => false | _ => true end)
  | BrokerError | SendFailed | Undecodable | ClosedFresh | ClosedReused | Silent => Some (true, true)
  | _ => record_loop c Async detector_on w
  end.

Definition is_closed (w : what) : bool := match w with ClosedFresh | ClosedReused => true | _ => false end.
Definition is_broker_error (w : what) : bool := match w with BrokerError => true | _ => false end.
(* [SL-35] *)
Definition as_recorded (c : send_choices) (w : what) (code : Z) : what :=
  match go_away c with SendError => if is_broker_error w && (code =? 1500) then SendFailed else w | _ => w end.

Definition update_flags (c : send_choices) (m : mode) (explicit_queue detector_on : bool) (w : what) (code : Z) : update :=
  let w := as_recorded c w code in
  if is_closed w && negb (closed_fails c) then None (* [SL-26] *)
  else if explicit_queue && negb (is_async m) then None (* [SL-53] *)
  else match (if is_async m then record_async c detector_on w else record_loop c m detector_on w) with
       | None => None
       | Some (isolation, r) => Some (isolation, r || negb (reachable_flag c))
       end.

(* What the producer saw of one exchange of a sync send. *)
Record observation := { o_what : what; o_code : Z; o_explicit : bool; o_sent : Z; o_now : Z }.

(* How one exchange changes a fault item. [FT-5] A Java release records nothing while the latency switch is off. *)
Record record_settings := { switch : bool; detector_on : bool }.
Definition the_update (o : observation) (isolation r : bool) : java_update :=
  {| u_now := o_now o; u_latency := o_now o - o_sent o; u_isolation := isolation; u_reachable := r |}.
Definition record (v : release) (st : record_settings) (it : item) (o : observation) : item :=
  if negb (switch st) then it
  else match update_flags (send_row v) Sync (o_explicit o) (detector_on st) (o_what o) (o_code o) with
       | None => it
       | Some (isolation, r) => update_java (row v) (latency_table_of (row v)) it (the_update o isolation r)
       end.
(* The isolation that an observation gives. *)
Definition earned (v : release) (st : record_settings) (o : observation) : Z :=
  if negb (switch st) then 0
  else match update_flags (send_row v) Sync (o_explicit o) (detector_on st) (o_what o) (o_code o) with
       | None => 0
       | Some (isolation, r) => earned_java (latency_table_of (row v)) (the_update o isolation r)
       end.
