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

# closed LIST: succeeds if nothing in a list like that of `theorems` rests on an axiom.
closed() {
  cut -f2 <<<"$1" | sort -u | sed "s/.*/From $library Require &./" >Assumptions.v
  echo "Definition everything := (tt$(awk '{ printf ", @%s.%s", $2, $1 }' <<<"$1")). Print Assumptions everything." >>Assumptions.v
  compile Assumptions.v >assumptions.txt || die "Assumptions.v does not compile"
  [ "$(cat assumptions.txt)" = "Closed under the global context" ]
}

# check_assumptions LIST
check_assumptions() {
  local planted name
  closed "$1" || { cat assumptions.txt >&2; die "a theorem rests on an axiom or on an unfinished proof"; }
  for planted in "$formal"/planted/*.v; do  # the check itself must work
    cp "$planted" .
    name=$(basename "$planted")
    compile "$name"
    if closed "$(theorems "$name")"; then die "the check for axioms accepted $name"; fi
    rm "$name" "${name}o"
  done
  say "$library: $(wc -l <theorems.tsv) theorems and examples, none rests on an axiom"
}
