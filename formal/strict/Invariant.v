(* The central invariant (spec/invariant.md), as a statement about one call of the translated
   selection. It needs no send loop, so it also holds for a client that has its own. The other two
   statements show that such a client meets its premise `can_select`. *)
From Sidestep Require Import Machine Source Observer StrategySpec.

(* Whether the rule counts a broker as isolated in a topic. *)
Definition isolated_in table rotation time broker :=
  let threshold := value (threshold_of table rotation time) in
  value
    (is_isolated (item_of table broker) threshold (Now.make time (FaultTable.selections table))).

(* For a first attempt, and for a retry that has an alternative, select_for() finds a queue, and its
   broker is not isolated. An alternative is a queue whose broker is neither isolated nor tried. *)
Definition selection_avoids_isolated_brokers := forall log table rotation now cursor,
  can_select log table rotation now ->
  ensures (select_for log table rotation cursor now) (fun choice =>
    let is_queue q := 0 <= q < queues rotation in
    let is_available q := isolated_in table rotation now (broker_of rotation q) = false in
    let is_untried q := forall i, 0 <= i < made log ->
      Queue.broker (AttemptState.queue (attempt_of log i)) <> broker_of rotation q in
    (made log = 0 /\ 0 < queues rotation) \/
    (exists q, is_queue q /\ is_available q /\ is_untried q) ->
    is_queue (Choice.position choice) /\ is_available (Choice.position choice)).

(* The table of a new producer with so many brokers. *)
Definition new_table brokers tolerance :=
  let items := {| size_of := brokers; get _ := FaultItem.default |} in
  FaultTable.set_tolerance (FaultTable.set_items FaultTable.default items) tolerance.

(* This change of the table has no undefined behaviour, and keeps its size and its ranges. *)
Definition keeps_range table change := ensures change (fun next =>
  size_of (FaultTable.items next) = size_of (FaultTable.items table) /\ table_in_range next).

(* The selection needs a table whose numbers are in range. A new table is such a table, and so is
   the result of each change that a send loop makes. *)
Record table_stays_in_range : Prop := {
  range_at_first : forall brokers tolerance,
    1 <= tolerance <= 1000000 -> table_in_range (new_table brokers tolerance);
  range_after_selection : forall table,
    table_in_range table -> FaultTable.selections table + 1 < 2 ^ 63 ->
    table_in_range (FaultTable.set_selections table (FaultTable.selections table + 1));
  range_after_start : forall table broker now,
    table_in_range table -> is_index (FaultTable.items table) broker -> is_time now ->
    keeps_range table (table_after_start table broker now);
  range_after_result : forall table broker result latency now,
    table_in_range table -> is_index (FaultTable.items table) broker -> is_time now ->
    R.none <= result <= R.unanswered -> 0 <= latency ->
    keeps_range table (update_fault_item table (FaultUpdate.make broker result latency) now);
  range_after_write : forall table broker now,
    table_in_range table -> is_index (FaultTable.items table) broker -> is_time now ->
    keeps_range table (table_after_write table broker now) }.

(* The selection needs a valid rotation. unsorted_rotation_of() builds one from any list, however
   its entries are sorted afterwards: `order` is any permutation. The rotation then has each queue
   of the list once, with its position in that list. *)
Definition rotation_has_the_queues_of_its_list := forall brokers list (order : Z -> Z),
  0 <= size_of list <= 65536 ->
  (forall p, 0 <= p < size_of list -> 0 <= Queue.broker (get list p) < brokers) ->
  (forall q, 0 <= q < size_of list -> 0 <= order q < size_of list) ->
  (forall p, 0 <= p < size_of list -> exists q, 0 <= q < size_of list /\ order q = p) ->
  ensures (unsorted_rotation_of list) (fun t =>
    let entries := {| size_of := queues t; get q := get (Rotation.entries t) (order q) |} in
    let sorted := Rotation.set_entries t entries in
    is_rotation brokers sorted = true /\
    queues sorted = size_of list /\
    forall q, 0 <= q < size_of list ->
      list_position_of sorted q = order q /\ queue_at sorted q = get list (order q)).
