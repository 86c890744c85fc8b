#!/usr/bin/env bash
# Translates src/core/strict to Coq, in FOLDER. Then:
#   build.sh prove FOLDER                      checks the proofs, and fails if a theorem rests on an axiom
#   build.sh compare FOLDER CALLS SEQUENCES    repeats the calls of the program CALLS (compare/calls.cpp) with the translated rule
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
root=$here/../..
library=Sidestep
. "$here/../coq.sh"
[[ "${1:-} $#" =~ ^(prove 2|compare 4)$ ]] || die "usage: build.sh prove FOLDER, or build.sh compare FOLDER CALLS SEQUENCES"
[ "$1" = prove ] || calls=$(readlink -f "$3")
mkdir -p "$2"
cd "$2"
fresh_copy "$formal"/common/*.v "$here"/*.v "$here"/compare/Extract.v
python3 -B "$formal/common/translate.py" "$root/src" strict >Source.v

if [ "$1" = prove ]; then
  compile_all Examples.v Theorems.v
  theorems Theorems.v Examples.v >theorems.tsv
  for name in $(sed -n 's/^Finding \([a-z_]*\)(.*/\1/p' "$root/tools/conform/properties.h") no_undefined_behaviour; do
    grep -q "^$name\s" theorems.tsv || die "Theorems.v has no theorem $name"
  done
  check_assumptions "$(cat theorems.tsv)"
else
  compile_all Extract.v
  cp "$here/compare/functions.ml" "$formal/common/compare.ml" .
  ocamlfind ocamlopt -w -a rule.mli rule.ml functions.ml compare.ml -o compare
  seed=${SIDESTEP_SEED:-$SRANDOM}
  say "running the translated rule beside the compiled one: all vectors, and $4 random sequences with SIDESTEP_SEED=$seed"
  "$calls" "$root/spec/vectors" "$4" "$seed" | ./compare
fi
