# ./dev verify and ./dev mutate. Sourced by ./dev.
# shellcheck shell=bash

FOUND=$REPORT/found  # what the tools print

# explore [--quick]: fails if a number of states differs from the pinned one.
explore() {
  local bounds=full
  [ $# = 0 ] || bounds=quick
  say "exploring"
  rm -rf "$FOUND/explored"
  build/release/bin/sidestep_explore "$@" --pins formal/explore/pinned-"$bounds" --out "$FOUND/explored" >"$FOUND/explored.tsv"
}

verify_symbolically() {
  local rc=0
  say "verifying with ESBMC"
  rm -rf "$FOUND/verified" "$REPORT/not-verified.txt"
  formal/verify/run "$FOUND/verified" "$@" || rc=$?
  case $rc in
    0) ;;
    3) rm -rf "$FOUND/verified"; echo "Skipped: ESBMC is not installed and could not be downloaded" | tee "$REPORT/not-verified.txt" >&2 ;;
    *) die "formal/verify/run failed" ;;
  esac
}

# prove N: waits for the proofs ($PROVING), then compares the rule extracted from them with the core in N random sequences.
prove() {
  say "compiling the proofs"
  wait "$PROVING" || { cat "$REPORT/proofs.log" >&2; die "formal/proof/build.sh failed"; }
  trap - EXIT
  cat "$REPORT/proofs.log" >&2
  cp build/proof/properties.tsv "$FOUND/"
  printf '\n'
  python3 -B ports/judge.py oracle "$1"
}

# timed NAME COMMAND…
timed() {
  local name=$1 begin=$SECONDS; shift
  "$@"
  printf '%-10s %4d s\n' "$name" $((SECONDS - begin)) >>"$REPORT/verify-times.txt"
}

cmd_verify() {
  local cases=100000 quick=() begin=$SECONDS
  case ${1:-} in
    "") ;;
    --quick) cases=10000 quick=(--quick) ;;
    *) die "verify: unknown option $1" ;;
  esac
  need build proof venv
  build release sidestep sidestep_explore
  mkdir -p "$FOUND"
  : >"$REPORT/verify-times.txt"
  build/release/bin/sidestep profiles --json >"$FOUND/profiles.json"
  timed explorer explore "${quick[@]}"
  # Coq needs one core only, and ESBMC's last run leaves one idle: so they run together.
  formal/proof/build.sh build/proof >"$REPORT/proofs.log" 2>&1 &
  PROVING=$!
  trap 'kill "$PROVING" 2>/dev/null || true' EXIT
  timed verifier verify_symbolically "${quick[@]}"
  timed proofs prove "$cases"
  say "comparing the results with formal/properties/evidence.tsv"
  python3 -B formal/properties/gather.py . "$FOUND" "${quick[@]}"
  python3 -B formal/properties/page.py . --check
  python3 -B formal/properties/page.py . --table
  printf '%-10s %4d s, with the build\n' total $((SECONDS - begin)) >>"$REPORT/verify-times.txt"
  printf '\n'; cat "$REPORT/verify-times.txt"
  [ ! -e "$REPORT/not-verified.txt" ] || cat "$REPORT/not-verified.txt"
}

# Changes each operator, constant, condition and statement of the rule, and counts what the vectors notice.
score_mutants() {
  need build test clang
  build test sidestep_mutants
  python3 -B tools/mutants/switches_test.py  # not a part of ./dev test, because it needs Clang
  python3 -B tools/mutants/score.py build/release/bin/sidestep_mutants build/release/mutants/mutants.tsv spec/vectors "$JOBS" "$REPORT/mutants.tsv"
}

cmd_mutate() {
  [ "${1:-}" != --score ] || { score_mutants; return; }
  need build proof
  say "compiling the proofs"
  formal/proof/build.sh build/proof
  say "planting bugs in the core"
  python3 -B tools/mutants/mutate.py --jobs "$JOBS" . build/mutants "$REPORT/mutants.tsv"
  diff tools/mutants/results.tsv "$REPORT/mutants.tsv" >&2 || die "tools/mutants/results.tsv is out of date; replace it with $REPORT/mutants.tsv"
}
