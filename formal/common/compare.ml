(* Reads the calls that the compiled rule has made (print.h), and repeats each with the translated rule. Fails at the first difference.
   Values are built without their types, so that this file need not know the structs: a record of OCaml is a block with its members. *)
open Rule
open Functions

type tree = Number of int | Truth of bool | Struct of tree list | Array of tree Array.t

let rec parse = function
  | "(" :: rest -> let members, rest = parse_until ")" [] rest in (Struct members, rest)
  | "[" :: rest -> let elements, rest = parse_until "]" [] rest in (Array (Array.of_list elements), rest)
  | ("t" | "f") as word :: rest -> (Truth (word = "t"), rest)
  | word :: rest -> (Number (int_of_string word), rest)
  | [] -> failwith "a line ends too early"
and parse_until closing found = function
  | word :: rest when word = closing -> (List.rev found, rest)
  | words -> let tree, rest = parse words in parse_until closing (tree :: found) rest

let rec positive n = if n = 1 then XH else if n land 1 = 0 then XO (positive (n lsr 1)) else XI (positive (n lsr 1))
let to_z n = if n = 0 then Z0 else if n > 0 then Zpos (positive n) else Zneg (positive (-n))
let rec of_positive = function XH -> 1 | XO p -> 2 * of_positive p | XI p -> 2 * of_positive p + 1
let of_z = function Z0 -> 0 | Zpos p -> of_positive p | Zneg p -> -of_positive p

let rec build = function
  | Number n -> Obj.repr (to_z n)
  | Truth b -> Obj.repr b
  | Struct members -> Obj.repr (Array.of_list (List.map build members))
  | Array elements ->
    let built = Array.map build elements in
    Obj.repr { size_of = to_z (Array.length built); get = (fun i -> built.(of_z i)) }

let rec same tree value =
  match tree with
  | Number _ | Truth _ -> build tree = value
  | Struct members ->
    Obj.size value = List.length members && List.for_all Fun.id (List.mapi (fun i m -> same m (Obj.field value i)) members)
  | Array elements ->
    of_z (Obj.obj value).size_of = Array.length elements &&
    Array.for_all Fun.id (Array.mapi (fun i e -> same e ((Obj.obj value).get (to_z i))) elements)

let repeat line =
  let words = String.split_on_char ' ' line in
  let arguments, rest = parse_until ")" [] (List.tl (List.tl words)) in
  let result = List.fold_left (fun f argument -> Obj.obj f (build argument)) (List.assoc (List.hd words) functions) arguments in
  if not (same (fst (parse rest)) result) then
    (prerr_endline ("the translated rule gives another result than the compiled one: " ^ line); exit 1);
  List.hd words

let () =
  let counts = List.map (fun (name, _) -> (name, ref 0)) functions in
  (try while true do incr (List.assoc (repeat (input_line stdin)) counts) done with End_of_file -> ());
  List.iter (fun (name, count) ->
    if !count = 0 then failwith ("no call of " ^ name ^ " was recorded") else Printf.printf "%9d calls of %s agree\n" !count name) counts
