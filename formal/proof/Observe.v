(* What an observation says about a broker in strict, how it changes the fault item, and the detector (spec/strict.md,
   src/core/rule/observe.h, src/core/rule/fault_table.h). Times are in ms. *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import FaultTable.
Import ListNotations.
Open Scope Z_scope.

Inductive source := BySend | ByProbe.
Definition is_probe (s : source) : bool := match s with ByProbe => true | BySend => false end.

(* What the producer saw of one exchange with a broker. `x_cap`: the longest time of the attempt. *)
Record exchange := { x_source : source; x_what : what; x_code : Z; x_sent : Z; x_seen : Z; x_cap : Z }.

Inductive reach := NoChange | Reached | NotReached.

(* What the exchange says about the broker. *)
Record strict_observation := {
  seen_by : source;
  sent_at : Z;          (* when the request was handed to the socket, or else when the attempt started *)
  seen_at : Z;          (* when the observation was made *)
  earns : Z;            (* the isolation d that the observation earns; d > 0 blames the broker *)
  reaches : reach;
  answered : bool;      (* the broker answered *)
  busy : bool;          (* the broker answered "system busy" *)
  good : bool;          (* the broker answered in time, with a store status or to a probe *)
  no_answer : bool }.   (* the broker got the message, as far as we know, but gave no valid answer *)

(* The shortest isolation that a latency can earn; 0 if there is none. *)
Definition shortest (l : ladder) : Z :=
  fold_left (fun d step => if (0 <? snd step) && ((d =? 0) || (snd step <? d)) then snd step else d) (steps l) 0.

(* [FT-17] *)
Definition waited (x : exchange) : Z := Z.max 0 (x_seen x - x_sent x).

(* [FT-11] *)
Definition observe_strict (l : ladder) (x : exchange) : strict_observation :=
  let says r d a b g n := {| seen_by := x_source x; sent_at := x_sent x; seen_at := x_seen x; earns := d; reaches := r; answered := a; busy := b;
                             good := g; no_answer := n |} in
  let probe := is_probe (x_source x) in
  match x_what x with
  | Answer => let d := if probe then 0 else duration l (waited x) in says Reached d true false (d =? 0) false
  | BrokerError =>
      let d := if probe then 0 else if x_code x =? 2 then shortest l else if x_code x =? 14 then error l else 0 in
      if x_code x =? 215 then says NoChange 0 false false false false else says Reached d true (x_code x =? 2) probe false
  | ConnectRefused | ConnectTimedOut | NameNotResolved | SendFailed => says NotReached (error l) false false false false
  | Undecodable | ClosedFresh => says NotReached (error l) false false false true
  | Silent =>
      let d := if x_cap x <=? waited x then error l else duration l (waited x) in
      says (if 0 <? d then NotReached else NoChange) d false false false true
  | ClosedReused | NoAddress | NoTime | BadArgument | FlowControl | Interrupted | Cancelled | HandedOff => says NoChange 0 false false false false
  end.

Definition update_strict (it : item) (o : strict_observation) : item :=
  let blames := 0 <? earns o in
  let old := answered o && (sent_at o <=? blamed_at it) && negb (reachable it && blames) in     (* [FT-15] *)
  let no_use := is_probe (seen_by o) && answered o && (reachable it || unanswered it) in             (* [FT-19] *)
  let until := if blames then Z.max (isolated_until it) (seen_at o + earns o) else isolated_until it in
  if match reaches o with NoChange => true | _ => old || no_use end then it                     (* [FT-16] *)
  else {| isolated_until := if good o then Z.min until (seen_at o) else until;                  (* [FT-13] [FT-14] *)
          blamed_at := if blames then Z.max (blamed_at it) (seen_at o) else blamed_at it;
          latency := latency it;
          busy_at := if busy o then Z.max (busy_at it) (seen_at o) else busy_at it;
          next_check := next_check it;
          present := true;
          reachable := match reaches o with Reached => true | _ => false end;
          probing := probing it;
          unanswered := if is_probe (seen_by o) then unanswered it else no_answer o |}.

(* [FT-28] An attempt with the limit lim starts. `waits`: it waits for an answer, so the send is not oneway. *)
Definition note_attempt (l : ladder) (waits : bool) (it : item) (now lim : Z) : item :=
  if waits && negb (reachable it) && (isolated_until it <=? now) && (0 <? error l) then
    {| isolated_until := now + Z.min lim (error l); blamed_at := blamed_at it; latency := latency it; busy_at := busy_at it;
       next_check := next_check it; present := present it; reachable := true; probing := probing it; unanswered := unanswered it |}
  else it.

(* ---- The detector: one fault item in one round ---- *)

Definition probing_from (it : item) (p : bool) (next : Z) : item :=
  {| isolated_until := isolated_until it; blamed_at := blamed_at it; latency := latency it; busy_at := busy_at it; next_check := next;
     present := present it; reachable := reachable it; probing := p; unanswered := unanswered it |}.

(* [DT-6] [DT-7] [DT-8] *)
Definition detect_strict (it : item) (now : Z) (resolved : bool) : detection :=
  let starts := (now <? isolated_until it) && negb (reachable it) && negb (probing it) && (next_check it <=? now) && resolved in
  {| after := if starts then probing_from it true (next_check it) else it; probed := starts; removed := false |}.

Definition probe_pause : Z := 3000. (* [DT-8] *)
Definition end_probe (it : item) (now : Z) : item := if probing it then probing_from it false (now + probe_pause) else it.
