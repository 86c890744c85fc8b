(* Extracts the rules of the Java releases to OCaml for the oracle. Booleans, options, pairs and lists become OCaml types; numbers keep the types of Coq. *)
From Coq Require Extraction.
From Coq Require Import ExtrOcamlBasic ExtrOcamlNativeString ZArith.
From Sidestep Require Import Index Choices FaultTable Selection World SendChoices Blame Send SendJavaState SendJava.

Extraction Language OCaml.
Extraction "rule.ml" java_releases select_in pick update_java update_flags detect_java available latency_table_of java_step java_idle
  Z.div_eucl Z.of_nat Z.to_nat.
