(* The invariant of src/sidestep/core/modern.h: an isolated broker is never chosen while an eligible broker exists,
   one that is neither isolated nor the last broker. Every alternative is eligible, so this implies `avoids` and `moves-on`.
   Theorems.v has it as a theorem. The functions MQFaultStrategy_… are the translated C++.
   `gives call P`: the call ends without undefined behaviour, and its result has the property P.
   `earns start latency duration`: the two tables give this duration; `levels_ok`: their numbers are in range.
   `some_queue topic P`: the broker of one of the topic's queues has P. formal/common/Names.v defines the short names. *)
From Sidestep Require Export Names.

(* A history is a list of calls, the newest first. Each selection may be for another topic or route. The clock may go back. *)
Inductive call :=
| Update (broker latency : Z) (failed reachable : bool) (time : Z)
| Select (topic : T.t) (last : Z) (reset : bool) (random time : Z).

Definition select s topic := MQFaultStrategy_select_one_message_queue (S.set_tp_info s topic).
Definition perform s c := match c with
  | Update broker latency failed reachable time => MQFaultStrategy_update_fault_item s broker latency failed reachable time
  | Select topic last reset random time => do (_, s') <- select s topic last reset random time; ret s'
  end.
Definition after start history := fold_right (fun c s => value (perform s c)) start history.

(* [FT-7] "Isolated" follows from the updates and the two tables. It does not look at the fault items. *)
Definition isolated start history broker now := is_on start = true /\
  exists latency failed reachable time duration, In (Update broker latency failed reachable time) history /\
    earns start (if failed then 10000 else latency) duration /\ 0 < duration /\ now < time + duration.

(* A new strategy has no fault items. A list is not empty, and the numbers of brokers and the times are in range. *)
Notation brokers start := (size_of (L.fault_item_table (table start))).
Definition is_new start := brokers start <= none /\ levels_ok start /\ forall b, item (table start) b = FaultItem.default.
Definition is_topic start t := 0 < T.size t <= int_max /\ size_of (T.message_queue_list t) = T.size t /\ is_i32 (counter t) /\
  forall pos, 0 <= pos < T.size t -> 0 <= broker_at t pos < brokers start.
Definition is_valid start c := match c with
  | Update broker _ _ _ time => 0 <= broker < brokers start /\ is_time time
  | Select topic _ _ random time => is_topic start topic /\ is_i32 random /\ is_time time
  end.

(* The one exception: the counter, or the random number that resets it, is within two rounds of the overflow. *)
Definition has_room index steps := index mod 2^31 + steps < 2^31.
Definition far_from_overflow t reset random := has_room (counter t) (2 * T.size t) /\ (reset = true -> has_room random (2 * T.size t)).

(* Far from the overflow, the chosen broker is neither isolated nor the last one, if the list has such a broker. *)
Definition isolated_broker_is_never_chosen := forall start history topic last reset random now,
  is_new start -> Forall (is_valid start) (Select topic last reset random now :: history) -> far_from_overflow topic reset random ->
  let is_eligible broker := ~ isolated start history broker now /\ broker <> last in
  some_queue topic is_eligible ->
  gives (select (after start history) topic last reset random now) (fun '(pos, _) => is_eligible (broker_at topic pos)).
