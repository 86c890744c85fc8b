(* The words that the send loops of all releases share: a request, events and actions. *)
From Coq Require Import ZArith List Bool.
From Sidestep Require Import Index Choices FaultTable Selection SendChoices Blame.
Import ListNotations.
Open Scope Z_scope.

Inductive cached_list := NoList | EmptyList | SomeQueues.
Inductive route_query_failure := UnknownTopic | NoNameServer | OtherFailure.
Inductive route_query_result := GotQueues | GotNothing | RouteQueryFailed (f : route_query_failure) | RouteQueryFault.

Record send_request := {
  s_mode : mode; running : bool; shut_down : bool;
  invalid : option Z;         (* the fault that validation found, as its code *)
  timeout : Z; retries : Z; retry_not_ok : bool; cap : Z;
  named : option queue;       (* the queue that the user named *)
  cached : cached_list;
  with_detector : bool }.

Inductive event :=
  | Begin (rq : send_request) | LookedUp (r : route_query_result)
  | Selected (q : option queue)
  | Observed (w : what) (code : Z) | Timer.

Inductive ending :=
  | Answered | HandedOver | ClientError | EndsInBrokerError | RemotingError | CallTimeout | EndsInterrupted | EndsCancelled | Invalid
  | NotRunning | Unchecked.

Inductive action :=
  | Ignore                                          (* the event does not fit the state; nothing changed *)
  | Wait
  | RouteQuery (template : bool)
  | Select (l : option broker) (rs : bool) (n : option queue) (* last broker, reset, and the queue that the user named, if any *)
  | Attempt (q : queue) (limit number : Z)
  | Finish (e : ending) (code attempts callbacks : Z) (route_fault null_fault : bool).

Inductive phase := Idle | LookingUp | LookingUpTemplate | Selecting | InFlight | Done.

Definition idle_request := {| s_mode := Sync; running := false; shut_down := false; invalid := None; timeout := 0; retries := 0; retry_not_ok := false;
  cap := 0; named := None; cached := NoList; with_detector := false |}.
