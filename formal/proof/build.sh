#!/usr/bin/env bash
# Compiles the proofs about the Java releases, and fails if a theorem rests on an axiom.
#
#   formal/proof/build.sh [FOLDER]   writes to FOLDER (default: build/proof)
#
# FOLDER/properties.tsv: one line for each property, release and switch, with holds, fails or open, and the theorem
# FOLDER/theorems.tsv:   name and file of each theorem
# FOLDER/oracle:         the extracted rules as an adapter
set -euo pipefail
here=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" && pwd)
out=${1:-$here/../../build/proof}

library=Sidestep
. "$here/../coq.sh"
ocamlfind query yojson >/dev/null || die "OCaml or yojson is not installed; the Debian packages are ocaml-findlib and libyojson-ocaml-dev"
mkdir -p "$out"
cd "$out"

fresh_copy "$here"/*.v
compile_all ./*.v
theorems ./*.v >theorems.tsv
check_assumptions Table.table
# The README must name existing theorems.
lost=$(grep -o '`[PDS][0-9]*_[A-Za-z0-9_]*`' "$here"/README.md | tr -d '`' | sort -u | grep -vxF -f <(cut -f1 theorems.tsv) || true)
[ -z "$lost" ] || die "README.md names unknown theorems: $lost"

say "table"
# In pieces, because Coq can't print a text this long.
lines() { sed -n 's/^ *= "//; s/"$//; s/^ *//; /\t/p'; }
{
  cat <<'V'
From Coq Require Import String List.
From Sidestep Require Import Table.
Definition tab := String (Ascii.ascii_of_nat 9) EmptyString.
Definition newline := String (Ascii.ascii_of_nat 10) EmptyString.
Definition piece (n : nat) := String.concat newline (List.map (String.concat tab) (firstn 100 (skipn (100 * n) table))).
Eval lazy in length table.
V
  for piece in $(seq 0 29); do printf 'Eval lazy in piece %s.\n' "$piece"; done
} >Print.v
coqc -q -w -all -Q . Sidestep Print.v >printed.txt
lines <printed.txt >properties.tsv
[ "$(wc -l <properties.tsv)" = "$(sed -n 's/^ *= \([0-9]*\)$/\1/p' printed.txt)" ] || die "Coq printed only a part of the table"
cut -f4 properties.tsv | sort | uniq -c >&2

say "oracle"
mkdir -p ocaml
cp rule.ml rule.mli "$here"/oracle/*.ml ocaml
cd ocaml
ocamlfind ocamlopt -w -a -package yojson -linkpkg rule.mli rule.ml number.ml members.ml java.ml route.ml validation.ml case.ml sends.ml \
  oracle.ml -o ../oracle
