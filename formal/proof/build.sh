#!/usr/bin/env bash
# Compiles the proofs, and fails if a theorem rests on an axiom.
#
#   formal/proof/build.sh [FOLDER]   writes to FOLDER (default: build/proof)
#
# FOLDER/properties.tsv: one line for each property, release and switch, with holds, fails or open, and the theorem
# FOLDER/theorems.tsv:   name and file of each theorem
# FOLDER/oracle:         the extracted rules as an adapter
set -euo pipefail
here=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" && pwd)
out=${1:-$here/../../build/proof}

say() { printf '%s\n' "== $*" >&2; }
die() { printf '%s\n' "build.sh: $*" >&2; exit 1; }

command -v coqc >/dev/null || die "coqc is not installed; the Debian package is coq"
ocamlfind query yojson >/dev/null || die "OCaml or yojson is not installed; the Debian packages are ocaml-findlib and libyojson-ocaml-dev"
mkdir -p "$out"
out=$(cd "$out" && pwd)

# theorems FILE…: name and file of every theorem in these theories.
theorems() {
  local file
  for file; do sed -n "s/^ *Theorem \([A-Za-z0-9_]*\).*/\1\t$(basename "$file" .v)/p" "$file"; done
}

compile() { (cd "$out" && coqc -q -w -all -Q . Sidestep "$1"); }

# closed FILE…: succeeds if no theorem of these files, and no cell of the table, rests on an axiom.
closed() {
  local file name names
  names=$(theorems "$@" | cut -f1)
  {
    for file; do printf 'From Sidestep Require Import %s.\n' "$(basename "$file" .v)"; done
    for name in $names; do printf 'Print Assumptions %s.\n' "$name"; done
    if printf '%s\n' "$@" | grep -x './Table.v' >/dev/null; then echo 'Print Assumptions table.'; fi
  } >"$out/Assumptions.v"
  (cd "$out" && coqc -q -w -all -Q . Sidestep Assumptions.v) >"$out/assumptions.txt" || die "Assumptions.v does not compile"
  [ "$(grep -c '^Print' "$out/Assumptions.v")" = "$(grep -c '^Closed under the global context$' "$out/assumptions.txt")" ]
}

# Remove old files: a theorem must not rest on a deleted one.
find "$out" -maxdepth 1 \( -name '*.v' -o -name '*.vo' \) -delete
cp "$here"/*.v "$out"
order=$(cd "$out" && coqdep -Q . Sidestep -sort ./*.v)
for file in $order; do
  case $file in *Extract.v) continue ;; esac
  compile "$file"
done

say "assumptions"
theories=$(cd "$out" && ls ./*.v | grep -v -e Extract -e Assumptions)
cd "$out"
# shellcheck disable=SC2086
closed $theories || { grep -v '^Closed' assumptions.txt >&2; die "a theorem rests on an axiom or on an unfinished proof"; }
# shellcheck disable=SC2086
theorems $theories >theorems.tsv
say "$(wc -l <theorems.tsv) theorems, none rests on an axiom"
# The README must name existing theorems.
lost=$(grep -o '`[PDS][0-9]*_[A-Za-z0-9_]*`' "$here"/README.md | tr -d '`' | sort -u | grep -vxF -f <(cut -f1 theorems.tsv) || true)
[ -z "$lost" ] || die "README.md names unknown theorems: $lost"

# The check itself must work: it has to refuse a file with an axiom, and one with an unfinished proof.
for planted in "$here"/planted/*.v; do
  cp "$planted" "$out"
  name=$(basename "$planted")
  compile "$name"
  if closed "./$name"; then die "the check for axioms accepted $name"; fi
  rm "$out/$name" "$out/${name}o"
done
say "the check for axioms works"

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
compile Extract.v
mkdir -p ocaml
cp rule.ml rule.mli "$here"/oracle/*.ml ocaml
cd ocaml
ocamlfind ocamlopt -w -a -package yojson -linkpkg rule.mli rule.ml number.ml members.ml java.ml route.ml validation.ml case.ml sends.ml \
  oracle.ml -o ../oracle
