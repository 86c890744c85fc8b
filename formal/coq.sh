# What the two folders of proofs share. The caller sets `library`, the folder's name in Coq, and works in its build folder.
say() { printf '%s\n' "== $*" >&2; }
die() { printf '%s\n' "$0: $*" >&2; exit 1; }
command -v coqc >/dev/null || die "coqc is not installed; the Debian package is coq"
formal=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")

compile() { coqc -q -w -all -Q . "$library" "$1"; }

# fresh_copy FILE…: no theorem may rest on a file that was deleted.
fresh_copy() { rm -f ./*.v ./*.vo; cp "$@" .; }

compile_all() { local file; for file in $(coqdep -Q . "$library" -sort "$@"); do compile "$file"; done; }

# theorems FILE…: name and file of every theorem in these files.
theorems() {
  local file
  for file; do sed -n "s/^ *\(Theorem\|Example\) \([A-Za-z0-9_]*\).*/\2\t$(basename "$file" .v)/p" "$file"; done
}

# closed NAME… <FILES: succeeds if none of these names, from the files that the input lists, rests on an axiom.
closed() {
  sort -u | sed "s/.*/From $library Require Import &./" >Assumptions.v
  echo "Definition everything := (tt$(printf ', @%s' "$@")). Print Assumptions everything." >>Assumptions.v
  compile Assumptions.v >assumptions.txt || die "Assumptions.v does not compile"
  [ "$(cat assumptions.txt)" = "Closed under the global context" ]
}

# check_assumptions [NAME…]: for the theorems in theorems.tsv, and for further names of their files.
check_assumptions() {
  local planted name
  # shellcheck disable=SC2046
  cut -f2 theorems.tsv | closed $(cut -f1 theorems.tsv) "$@" \
    || { cat assumptions.txt >&2; die "a theorem rests on an axiom or on an unfinished proof"; }
  for planted in "$formal"/planted/*.v; do  # the check itself must work
    cp "$planted" .
    name=$(basename "$planted" .v)
    compile "$name.v"
    if echo "$name" | closed "$(theorems "$name.v" | cut -f1)"; then die "the check for axioms accepted $name.v"; fi
    rm "$name.v" "$name.vo"
  done
  say "$library: $(wc -l <theorems.tsv) theorems and examples, none rests on an axiom"
}
