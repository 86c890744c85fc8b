(* The fault table of the Java releases: items, latency tables, updates, availability, the pick and the detector
   (spec/releases/fault-table.md, spec/releases/detector.md). Times are in ms. *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import Index Choices.
Import ListNotations.
Open Scope Z_scope.

Definition broker := positive.
Definition same (a b : broker) : bool := Pos.eqb a b.
Definition among (bs : list broker) (b : broker) : bool := existsb (same b) bs.

(* Earlier than every moment. *)
Definition never : Z := -1.

Record item := {
  isolated_until : Z;  (* the end of the isolation *)
  latency : Z;
  next_check : Z;      (* the detector does not probe the broker before this moment *)
  present : bool;      (* false: the broker has no fault item *)
  reachable : bool }.
Definition fresh := {| isolated_until := never; latency := 0; next_check := 0; present := false; reachable := true |}.

(* ---- LatencyTable: steps (latency, isolation) in ascending order ---- *)

Record latency_table := { steps : list (Z * Z); error_latency : Z }.

(* [FT-1] The highest step that is not above the latency gives the isolation. A latency below the first step gives no isolation. *)
Definition duration (l : latency_table) (x : Z) : Z := fold_left (fun d step => if fst step <=? x then snd step else d) (steps l) 0.

(* [FT-2] *)
Definition long_latency_table := {| steps := [(50, 0); (100, 0); (550, 30000); (1000, 60000); (2000, 120000); (3000, 180000); (15000, 600000)];
  error_latency := 30000 |}.
(* [FT-3] *)
Definition short_steps := {| steps := [(50, 0); (100, 0); (550, 2000); (1800, 5000); (3000, 6000); (5000, 10000); (15000, 30000)];
  error_latency := 10000 |}.
Definition latency_table_of (c : choices) : latency_table := if short_latency_table c then short_steps else long_latency_table.

(* ---- Updates in the Java releases ---- *)

Record java_update := { u_now : Z; u_latency : Z; u_isolation : bool; u_reachable : bool }.

(* [FT-4] *)
Definition earned_java (l : latency_table) (u : java_update) : Z := duration l (if u_isolation u then error_latency l else u_latency u).

Definition update_java (c : choices) (l : latency_table) (it : item) (u : java_update) : item :=
  let d := earned_java l u in
  let before := if present it then isolated_until it else 0 in
  let extends := (0 <? d) && (before <? u_now u + d) in
  {| isolated_until := match update c with
              | Overwrite => u_now u + d (* [FT-6] *)
              | _ => if extends then u_now u + d else before (* [FT-7] *)
              end;
     latency := u_latency u; next_check := next_check it; present := true;
     reachable := match update c with Overwrite => reachable it | _ => u_reachable u (* [FT-8] *) end |}.

(* ---- Availability ---- *)

(* [FT-9] [FT-10] *)
Definition available (c : choices) (it : item) (now : Z) : bool :=
  (isolated_until it <=? now) && match available_by c with ByTime => true | ByTimeAndReachable => reachable it end.

(* ---- Observations ---- *)

Inductive what :=
  | Answer | BrokerError | ConnectRefused | ConnectTimedOut | NameNotResolved | SendFailed | Undecodable | ClosedFresh | ClosedReused
  | Silent | NoAddress | NoTime | BadArgument | FlowControl | Interrupted | Cancelled | HandedOff.

(* ---- Pick ---- *)

(* [FT-21] *)
Definition picked_before (now : Z) (a b : item) : bool :=
  let aa := isolated_until a <=? now in
  let ba := isolated_until b <=? now in
  if negb (Bool.eqb aa ba) then aa else if negb (latency a =? latency b) then latency a <? latency b else isolated_until a <? isolated_until b.

(* [FT-22] The sort is stable: items that are equal in every key keep the order of the table. *)
Fixpoint insert (before : broker -> broker -> bool) (b : broker) (bs : list broker) : list broker :=
  match bs with
  | [] => [b]
  | b' :: rest => if before b' b then b' :: insert before b rest else b :: bs
  end.
Definition sorted (before : broker -> broker -> bool) (bs : list broker) : list broker := fold_right (insert before) [] bs.

Inductive fault := Arithmetic | IndexFault | NullFault.
Inductive picked := PickedNone | Picked (b : broker) | PickFault (f : fault).

(* `order` lists the brokers that have a fault item, in the order of the table. It is already shuffled for rows that shuffle. *)
Definition pick (c : choices) (health : broker -> item) (order : list broker) (now : Z) (cursor : option Z) (ds : list Z)
  : picked * option Z * list Z :=
  if pick_reachable c then (* [FT-25] *)
    (match find (fun b => reachable (health b)) order with Some b => Picked b | None => PickedNone end, cursor, ds)
  else
    let ranks := sorted (fun a b => picked_before now (health a) (health b)) order in
    match ranks with
    | [] => (PickedNone, cursor, ds)     (* [FT-20] *)
    | [b] => (Picked b, cursor, ds)      (* [FT-23] *)
    | _ =>
        let '(i, v, ds') := next_index (counter c) cursor ds in
        let rank := Z.rem i (Z.of_nat (length order) / 2) in (* [FT-23] *)
        (if rank <? 0 then PickFault IndexFault (* [FT-24] *)
         else match nth_error ranks (Z.to_nat rank) with Some b => Picked b | None => PickFault IndexFault end, Some v, ds')
    end.

(* ---- The detector: one fault item in one round ---- *)

Record detection := { after : item; probed : bool; removed : bool }.

(* [DT-2] [DT-3] [DT-4] *)
Definition detect_java (it : item) (now : Z) (resolved alive : bool) : detection :=
  if now <? next_check it then {| after := it; probed := false; removed := false |}
  else if negb resolved then {| after := fresh; probed := false; removed := true |}
  else {| after := {| isolated_until := isolated_until it; latency := latency it; next_check := now + 2000; present := present it;
                      reachable := alive || reachable it |};
          probed := true; removed := false |}.
