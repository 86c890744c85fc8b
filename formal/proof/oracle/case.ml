(* One case: its clock, random numbers, topics, fault table and sends, and a function for each event. The extracted rule makes every decision. This
   file has the names, the JSON and the world that the rule reads. *)
open Rule
open Members

type topic = { mutable key : int; mutable published : bool; mutable taken : Route.t option; mutable built : Route.info }

(* A send in a slot: its machine, and what its actions and its finish report. *)
type send = {
  slot : int; of_topic : string;
  mutable machine : java_send;
  mutable went_to : string list;
  mutable route_fault : (string * json) list option;
  refusal : (string * int) option;                   (* the fault that validation found *)
  mutable keeps : int option }                       (* the publish info of its first selection *)

type t = {
  rule : string;
  release : release;
  latency_table : latency_table;
  sound : bool;                                      (* the latency table makes sense [FT-18] *)
  mutable switch_on : bool;
  detector : bool;
  mutable clock : Rule.z;
  mutable shuffle : string list;
  mutable world : world;
  mutable keys : int;
  topics : (string, topic) Hashtbl.t;
  numbers : (string, int) Hashtbl.t;
  names : (int, string) Hashtbl.t;
  arrival : (string, int) Hashtbl.t;
  mutable arrivals : int;
  mutable most : int;                                (* the largest number of fault items at one time *)
  mutable slots : int list;
  sends : (int, send) Hashtbl.t;
}

let choices t = t.release.row
let bad_event part = Route.fault "bad_event" ~part
let z = Number.z
let time_end = z (1 lsl 61)
let nothing_listed : info = { listed = []; slots = (fun _ -> None); nums = (fun _ -> None) }

(* [FT-18] *)
let makes_sense latency isolation =
  let span ms = Z.leb Z0 ms && Z.ltb ms time_end in
  let rec ascending = function a :: (b :: _ as rest) -> Z.leb a b && ascending rest | _ -> true in
  List.length latency = List.length isolation && ascending latency && List.for_all span (latency @ isolation)

let create rule release settings =
  let usual = latency_table_of release.row in
  let latency_table, sound = match obj settings "latency_table" with
    | None -> usual, true
    | Some l ->
        let latency = required "latency" (longs l "latency") and isolation = required "isolation" (longs l "isolation") in
        if makes_sense latency isolation then { usual with steps = List.combine latency isolation }, true (* [FT-4] *) else usual, false in
  { rule; release; latency_table; sound; switch_on = default true (flag settings "latency_switch"); detector = default false (flag settings "detector");
    clock = Z0; shuffle = []; keys = 0; topics = Hashtbl.create 8; numbers = Hashtbl.create 8; names = Hashtbl.create 8;
    arrival = Hashtbl.create 8; arrivals = 0; most = 0; slots = [0]; sends = Hashtbl.create 4;
    world = { table = (fun _ -> fresh); infos = (fun _ -> nothing_listed); pick_slots = (fun _ -> None); entropy = [] } }

(* ---- Names ---- *)

let broker t name =
  let n = match Hashtbl.find_opt t.numbers name with
    | Some n -> n
    | None ->
        let n = Hashtbl.length t.numbers + 1 in
        Hashtbl.replace t.numbers name n; Hashtbl.replace t.names n name; n in
  Number.positive n
let name t b = Hashtbl.find t.names (Number.int_of_positive b)
let queue_json t (b, id) : json = `List [`String (name t b); Number.json id]
let slot_of t event =
  let slot = default 0 (int event "slot") in
  if slot < 0 then raise (bad_event "slot");
  if not (List.mem slot t.slots) then t.slots <- slot :: t.slots;
  slot
let moment event member =
  let value = required member (long event member) in
  if not (Z.leb Z0 value && Z.ltb value time_end) then raise (bad_event member);
  value

(* ---- Topics ---- *)

let topic t name = match Hashtbl.find_opt t.topics name with
  | Some topic -> topic
  | None ->
      t.keys <- t.keys + 1;
      let topic = { key = t.keys; published = false; taken = None; built = Route.nothing_built } in
      Hashtbl.replace t.topics name topic; topic
let info_of t key = t.world.infos (z key)
let set_info t key info = t.world <- { t.world with infos = at_key t.world.infos (z key) info }

let install t topic (built : Route.info) =
  t.keys <- t.keys + 1;
  let listed = List.map (fun (b, id) -> (broker t b, z id)) built.queues in
  let nums b = Option.map z (Route.write_nums (choices t) built (name t b)) in
  set_info t t.keys { listed; nums; slots = fun _ -> None }; (* [RT-6] *)
  topic.key <- t.keys; topic.published <- true; topic.built <- built

(* The list as users see it. Some Java releases overwrite their list. *)
let shown_list t topic : json = `List (List.map (queue_json t) (info_of t topic.key).listed)
let published t topic changed : json =
  `Assoc ["queues", shown_list t topic; "order", `Bool topic.built.order; "changed", `Bool changed]

(* Takes a route [RT-6] [RT-7] [RT-13]. A fault leaves everything unchanged. *)
let refresh t name_of_topic route nums =
  let c = choices t in
  if nums <> None && route.Route.datas = None then raise (Route.fault "null");
  let route = match nums with Some n -> Route.from_template route n | None -> route in
  let known = Hashtbl.find_opt t.topics name_of_topic in
  let before = Option.bind known (fun k -> k.taken) in
  let fresh_info = match before, known with
    | Some old, Some k when not (Route.changed c old route) && (info_of t k.key).listed <> [] -> None
    | _, _ -> Some (Route.build c route) in
  let topic = topic t name_of_topic in
  Option.iter (install t topic) fresh_info;
  if fresh_info <> None && c.installs_first && route.datas = None then raise (Route.fault "null");
  topic.taken <- Some route;
  published t topic (fresh_info <> None)

(* ---- The fault table ---- *)

let present t =
  let known = List.init (Hashtbl.length t.names) (fun i -> Number.positive (i + 1)) in
  List.filter (fun b -> (t.world.table b).present) known
let put t b item =
  let before = t.world.table b in
  if item.present && not before.present then (t.arrivals <- t.arrivals + 1; Hashtbl.replace t.arrival (name t b) t.arrivals);
  t.world <- { t.world with table = at_broker t.world.table b item };
  t.most <- max t.most (List.length (present t))
let pick_order t =
  let names = Java.table_order (List.map (name t) (present t)) t.most (Hashtbl.find t.arrival) in
  let front = if (choices t).pick_shuffles then List.filter (fun n -> List.mem n names) t.shuffle else [] in
  List.map (broker t) (front @ List.filter (fun n -> not (List.mem n front)) names)
let update t b latency (isolation, reachable) =
  if t.switch_on then
    put t b (update_java (choices t) t.latency_table (t.world.table b) { u_now = t.clock; u_latency = latency; u_isolation = isolation; u_reachable = reachable })

(* ---- Events ---- *)

let whats = ["answer", Answer; "broker_error", BrokerError; "connect_refused", ConnectRefused; "connect_timed_out", ConnectTimedOut;
  "name_not_resolved", NameNotResolved; "send_failed", SendFailed; "undecodable", Undecodable; "closed_fresh", ClosedFresh;
  "closed_reused", ClosedReused; "silent", Silent; "no_address", NoAddress; "no_time", NoTime; "bad_argument", BadArgument;
  "flow_control", FlowControl; "interrupted", Interrupted; "cancelled", Cancelled; "handed_off", HandedOff]
let what event = required "what" (word "what" whats (text event "what"))

let clock t event = t.clock <- moment event "now"; `Assoc []

let turn_switch t event = t.switch_on <- required "on" (flag event "on"); `Assoc []

let entropy t event =
  let random_numbers = default [] (ints event "random_numbers") in
  t.world <- { t.world with entropy = t.world.entropy @ List.map z random_numbers };
  Option.iter (fun s -> t.shuffle <- s) (texts event "shuffle");
  `Assoc []

let cursor t event =
  let slot = z (slot_of t event) in
  let value = Some (z (required "value" (int event "value"))) in
  (match text event "topic" with
   | None -> t.world <- { t.world with pick_slots = at_key t.world.pick_slots slot value }
   | Some name ->
       let key = (topic t name).key in
       let info = info_of t key in
       set_info t key { info with slots = at_key info.slots slot value });
  `Assoc []

let select t event =
  let slot = slot_of t event in
  let key = (topic t (required "topic" (text event "topic"))).key in
  let named member = List.map (broker t) (default [] (texts event member)) in
  let request = { now = t.clock; last = Option.map (broker t) (text event "last"); reset = default false (flag event "reset");
                  switch_on = t.switch_on; tried = named "tried"; refused = named "refused" } in
  let answer, world = select_in (choices t) t.world (z key) (z slot) (pick_order t) request in
  t.world <- world;
  match answer with
  | Chosen q -> `Assoc ["queue", queue_json t q]
  | NoneChosen -> `Assoc ["none", `Bool true]
  | Fault Arithmetic -> raise (Route.fault "arithmetic")
  | Fault IndexFault -> raise (Route.fault "index")
  | Fault NullFault -> raise (Route.fault "null")

let observe_broker t event b =
  let sent = moment event "sent" in
  let b = broker t b in
  let o_what = what event and o_code = z (default 0 (int event "code")) and o_explicit = default false (flag event "explicit_queue") in
  let update = update_flags t.release.send_row Sync o_explicit t.detector o_what o_code in
  let given = flag event "isolation" in
  if update <> None || given <> None then begin
    let isolation, reachable = Option.value update ~default:(false, true) in
    update t b (Z.sub t.clock sent) (Option.value given ~default:isolation, Option.value (flag event "reachable") ~default:reachable)
  end;
  `Assoc []

let remove t event =
  let b = broker t (required "broker" (text event "broker")) in
  t.world <- { t.world with table = at_broker t.world.table b fresh }; `Assoc []

let detect t event =
  let resolved = default [] (texts event "resolved") and alive = default [] (texts event "alive") in
  let probed = ref [] and removed = ref [] in
  let one b =
    let n = name t b in
    let it = t.world.table b in
    let d = detect_java it t.clock (List.mem n resolved) (List.mem n alive) in
    if d.probed then probed := n :: !probed;
    if d.removed then removed := n :: !removed;
    put t b d.after in
  if (choices t).detector && t.detector then List.iter one (present t);
  let shown l : json = `List (List.map (fun n -> `String n) (List.sort compare l)) in
  `Assoc ["probed", shown !probed; "removed", shown !removed]

let pick_broker t =
  let (picked, cursor), random_numbers = pick (choices t) t.world.table (pick_order t) t.clock (t.world.pick_slots Z0) t.world.entropy in
  t.world <- { t.world with pick_slots = at_key t.world.pick_slots Z0 cursor; entropy = random_numbers };
  match picked with
  | Picked b -> `Assoc ["broker", `String (name t b)]
  | PickedNone -> `Assoc ["none", `Bool true]
  | PickFault _ -> raise (Route.fault "index")

let state t =
  let moment m : json = if Z.eqb m never then `Null else Number.json m in
  let cursors (info : info) : json = `Assoc (List.filter_map (fun slot ->
    Option.map (fun v -> (string_of_int slot, Number.json v)) (info.slots (z slot))) t.slots) in
  let shown name topic all =
    let info = info_of t topic.key in
    (name, (`Assoc ["queues", shown_list t topic; "cursors", cursors info] : json)) :: all in
  let item b =
    let it = t.world.table b in
    (name t b, (`Assoc ["until", moment it.isolated_until; "latency", Number.json it.latency; "next_check", Number.json it.next_check;
      "reachable", `Bool it.reachable; "available", `Bool (available (choices t) it t.clock)] : json)) in
  let picks = match t.world.pick_slots Z0 with Some v -> ["pick", Number.json v] | None -> [] in
  `Assoc (["topics", `Assoc (Hashtbl.fold shown t.topics []); "items", `Assoc (List.map item (present t))] @ picks)

let validate t event = match Validation.check (Validation.row_of t.rule) event with
  | None -> `Assoc []
  | Some (kind, code) -> raise (Route.fault kind ~code)
