(* Reads scenarios with the verdicts of the properties in C++ (proptests/mutants/verdicts.cpp), and asks the
   properties in Coq about the same transitions. Fails at the first difference. The lines are:

     scenario TOLERANCE           a new producer
     cursor VALUE                 of the next list; only refute.py reads it
     ids ID…                      of the queues of the next list
     list TOPIC BROKER…           the broker of each queue
     forget BROKER
     request …                    of the send that begins next: the arguments of request_of
     action KIND LIMIT A B C      the reply to the next event: the arguments of reply_of, or else 0
     isolated BROKER…             at the selection for this action
     broken PROPERTY…             what the scenario has broken so far, with this action, in C++
     event SEND TOPIC TIME …      the further arguments are those of event_of *)
open Wording

let rec positive n =
  if n = 1 then XH else if n land 1 = 0 then XO (positive (n lsr 1)) else XI (positive (n lsr 1))
let number word =
  let n = int_of_string word in
  if n = 0 then Z0 else if n > 0 then Zpos (positive n) else Zneg (positive (-n))

let properties = [
  ("isolated_broker_is_never_chosen", isolated_broker_is_never_chosen);
  ("unhealthy_broker_is_avoided", unhealthy_broker_is_avoided);
  ("recovered_broker_gets_share", recovered_broker_gets_share);
  ("tries_every_broker", tries_every_broker);
  ("equal_shares", equal_shares);
  ("outlier_keeps_share", outlier_keeps_share);
  ("attempts_are_bounded", attempts_are_bounded);
  ("one_accurate_result", one_accurate_result);
  ("chosen_queue_exists", chosen_queue_exists);
  ("fails_for_a_reason", fails_for_a_reason);
  ("no_double_share", no_double_share);
  ("named_queue_is_kept", named_queue_is_kept);
  ("named_send_never_hedges", named_send_never_hedges);
  ("failed_broker_is_skipped", failed_broker_is_skipped);
  ("copies_are_bounded", copies_are_bounded);
  ("hopeless_send_ends", hopeless_send_ends) ]

let world = ref (start Z0)
let latest = Hashtbl.create 8  (* by the first word of a line: the other words *)
let broken = Hashtbl.create 8  (* the properties that this scenario has broken before *)
let breaks = List.map (fun (name, _) -> (name, ref 0)) properties
let scenarios = ref 0
let events = ref 0

let take_list topic owners =
  let ids = List.map number (Hashtbl.find latest "ids") in
  world := set_list !world topic (List.map number owners) ids

let latest_request () =
  let n = Array.of_list (List.map number (Hashtbl.find latest "request")) in
  let is i = n.(i) <> Z0 in
  request_of n.(0) n.(1) n.(2) (is 3) n.(4) (is 5) n.(6) n.(7) n.(8) (is 9)

let latest_reply () =
  let n i = Option.fold ~none:Z0 ~some:number (List.nth_opt (Hashtbl.find latest "action") i) in
  reply_of !world (n 0) (n 1) (n 2) (n 3) (n 4) (List.map number (Hashtbl.find latest "isolated"))

let judge line words =
  let n = Array.of_list (List.map number words) in
  let event = event_of (latest_request ()) n.(3) n.(4) n.(5) n.(6) n.(7) in
  let next, transitions = after_reply !world n.(0) n.(1) n.(2) event (latest_reply ()) in
  world := next;
  incr events;
  List.iter (fun (name, holds) ->
    let is_broken = List.mem name (Hashtbl.find latest "broken") in
    if is_broken then (incr (List.assoc name breaks); Hashtbl.replace broken name ());
    if List.for_all holds transitions = is_broken then begin
      Printf.eprintf "scenario %d, `%s`: only the wording in %s says that %s is broken\n"
        !scenarios line (if is_broken then "C++" else "Coq") name;
      exit 1
    end) (List.filter (fun (name, _) -> not (Hashtbl.mem broken name)) properties)

let take line =
  match String.split_on_char ' ' line with
  | [ "scenario"; tolerance ] ->
    world := start (number tolerance);
    Hashtbl.reset broken;
    incr scenarios
  | [ "forget"; broker ] -> world := forget !world (number broker)
  | "list" :: topic :: owners -> take_list (number topic) owners
  | "event" :: words -> judge line words
  | word :: words -> Hashtbl.replace latest word words
  | [] -> ()

let () =
  (try while true do take (input_line stdin) done with End_of_file -> ());
  if List.for_all (fun (_, count) -> !count = 0) breaks then failwith "no scenario breaks a property";
  Printf.printf "the two wordings agree on %d events of %d scenarios\n" !events !scenarios;
  List.iter (fun (name, count) -> Printf.printf "%9d of them break %s\n" !count name) breaks
