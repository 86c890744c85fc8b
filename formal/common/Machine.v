(* What the translated C++ means. All integers are Z, so the value of a function is what it would give without overflow.
   `safe` says that the C++ code gives this value: no operation leaves the range of its type, divides by 0 or has a bad index. *)
From Coq Require Export List ZArith Bool Lia ZifyBool.
Export ListNotations.
Global Open Scope Z_scope.
Global Open Scope bool_scope.

Record checked (A : Type) := { value : A; safe : Prop }.
Arguments value {A}. Arguments safe {A}.

Definition ret {A} (a : A) := {| value := a; safe := True |}.
Definition need {A} (condition : Prop) (rest : checked A) := {| value := value rest; safe := condition /\ safe rest |}.
Definition bind {A B} (first : checked A) (rest : A -> checked B) := need (safe first) (rest (value first)).
Notation "'do' x <- first ; rest" := (bind first (fun x => rest)) (at level 200, x pattern, first at level 100, rest at level 200).

(* Unsigned numbers must not wrap, either. *)
Definition is_i32 x := -2147483648 <= x < 2147483648.
Definition is_u32 x := 0 <= x < 4294967296.
Definition is_i64 x := -9223372036854775808 <= x < 9223372036854775808.

Definition update {A} (f : Z -> A) (key : Z) (a : A) := fun i => if i =? key then a else f i.

(* A pointer, and the number of elements that it points to. *)
Record array (A : Type) := { size_of : Z; get : Z -> A }.
Arguments size_of {A}. Arguments get {A}.
Definition array_of {A} (first : A) (rest : list A) := {| size_of := Z.of_nat (S (length rest)); get i :=
  nth (Z.to_nat i) (first :: rest) first |}.
Definition is_index {A} (a : array A) i := 0 <= i < size_of a.
Definition put {A} (a : array A) i x := {| size_of := size_of a; get := update (get a) i x |}.

(* Runs the body for i = from .. to - 1. The rule has no other loops, and no recursion, so its functions end. *)
Definition loop {S} (from to : Z) (body : Z -> S -> S) (s : S) := snd (Z.iter (to - from) (fun '(i, s) => (i + 1, body i s)) (from, s)).
Definition for_loop {S} from to (body : Z -> S -> checked S) (s : S) := loop from to (fun i m => bind m (body i)) (ret s).
(* A loop with `return`. The body calls `next` to go on, and `after` is what follows the loop. *)
Definition search_loop {S R} from to (body : Z -> S -> (S -> checked R) -> checked R) (s : S) (after : S -> checked R) :=
  nat_rect _ (fun _ => after) (fun _ turns i s => body i s (turns (i + 1))) (Z.to_nat (to - from)) from s.

Definition any n (test : Z -> bool) := loop 0 n (fun i found => found || test i) false.
Definition all n (test : Z -> bool) := negb (any n (fun i => negb (test i))).
