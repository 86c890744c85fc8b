(* The invariant of src/sidestep/core/modern.h: an isolated broker is never chosen while an eligible
   broker exists, one that is neither isolated nor the last broker. This implies the central
   invariant (spec/invariant.md), `avoids` and `moves-on`. The functions Source.… are the translated
   C++.

   `ensures call P`: the call has no undefined behaviour, and its result has the property P.
   `table_lookup start latency duration`: the two latency tables give this duration.
   `some_queue topic P`: the broker of one of the topic's queues has the property P.
   Caller.v and formal/common/Names.v define the short names. *)
From Sidestep Require Export Names.

(* A history is a list of calls, the newest first. Each selection may be for another topic or route.
   The clock may go back. *)
Inductive call :=
| Update (broker latency : Z) (failed reachable : bool) (time : Z)
| Select (topic : T.t) (last : Z) (reset : bool) (random time : Z).

(* The selection of the strategy s for this topic. *)
Definition select s topic := call_select (S.set_tp_info s topic).

(* Runs the C++ for one call. *)
Definition perform s c :=
  match c with
  | Update broker latency failed reachable time =>
    call_update s broker latency failed reachable time
  | Select topic last reset random time =>
    do (_, s') <- select s topic last reset random time; ret s'
  end.

(* The strategy after a history. *)
Definition after start history := fold_right (fun c s => value (perform s c)) start history.

(* [FT-7] "Isolated" follows from the updates and the two tables, and not from the fault items. *)
Definition isolated start history broker now :=
  is_on start = true /\
  exists latency failed reachable time duration,
    In (Update broker latency failed reachable time) history /\
    table_lookup start (if failed then 10000 else latency) duration /\
    0 < duration /\
    now < time + duration.

(* The number of brokers. *)
Notation brokers start := (size_of (L.fault_item_table (table start))).

(* A new strategy has valid latency tables and no fault items. *)
Definition is_new start :=
  brokers start <= none /\
  levels_ok start /\
  forall b, item (table start) b = FaultItem.default.

(* The list of a valid topic is not empty, and its brokers are in range. *)
Definition is_topic start t :=
  0 < T.size t <= int_max /\
  is_i32 (counter t) /\
  forall pos, 0 <= pos < T.size t -> 0 <= broker_at t pos < brokers start.

(* The arguments of a valid call are in range. *)
Definition is_valid start c :=
  match c with
  | Update broker _ _ _ time => 0 <= broker < brokers start /\ is_time time
  | Select topic _ _ random time => is_topic start topic /\ is_i32 random /\ is_time time
  end.

(* The index does not wrap around within this number of steps. *)
Definition no_overflow index steps := index mod 2^31 + steps < 2^31.

(* Neither the counter nor the number that resets it is within two rounds of the overflow. *)
Definition far_from_overflow t reset random :=
  no_overflow (counter t) (2 * T.size t) /\
  (reset = true -> no_overflow random (2 * T.size t)).

(* The chosen broker is neither isolated nor the last one, if the list has such a broker. *)
Definition isolated_broker_is_never_chosen :=
  forall start history topic last reset random now,
  is_new start ->
  Forall (is_valid start) (Select topic last reset random now :: history) ->
  far_from_overflow topic reset random ->
  let is_eligible broker := ~ isolated start history broker now /\ broker <> last in
  some_queue topic is_eligible ->
  let s := after start history in
  ensures
    (Source.select_one_message_queue (S.config s) (table s) (T.info topic)
      (T.send_which_queue topic) (SelectRequest.make last reset random now))
    (fun selected => is_eligible (Queue.broker (Selection.mq selected))).
