#!/usr/bin/env bash
# Compares published Java producers with the core's send loop: tests/external/conversation/play.sh --help
set -euo pipefail

all="4.0.0 4.2.0 4.3.0 4.3.1 4.6.1 4.7.1 4.9.3 4.9.7 5.1.1 5.1.3 5.1.4 5.2.0 5.3.0 5.3.1 5.3.2 5.3.3 5.5.1"
few="4.9.7 5.5.1"

usage() {
  cat <<TEXT
usage: tests/external/conversation/play.sh [--quick | VERSION…]

Plays scenarios.json with published Java clients, which Maven fetches, and compares the results with the core's send loop.
Build build/release/bin/sidestep_conversation first.

  VERSION   releases to test; default: $all
  --quick   test only $few

build/report/conversation.tsv has the results as a table.

Exit codes: 0 no differences; 1 differences, or Maven could not fetch a client; 2 wrong arguments.
TEXT
}
versions=${*:-$all}
case "$# ${1:-}" in
  *" -h" | *" --help") usage; exit 0 ;;
  "1 --quick") versions=$few ;;
esac
for version in $versions; do
  case " $all " in *" $version "*) ;; *) usage >&2; exit 2 ;; esac
done

cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../.."
talks=build/report/conversation

# The neighbour in the list of releases, which the scenarios must distinguish from this one: the previous release, for the first one the next.
# 4.3.1 differs from 4.3.0 only in the name of the template topic. The name server checks that, because it knows only the release's own.
unlike() {
  if [ "$1" = 4.3.1 ]; then echo 4.2.0; return; fi
  awk -v version="$1" '{ for (i = 1; i <= NF; ++i) if ($i == version) print $(i > 1 ? i - 1 : 2) }' <<<"$all"
}

# converse VERSION [OPTION…]: plays all scenarios with one release.
converse() {
  local version=$1; shift
  build/release/bin/sidestep_conversation --scenarios tests/external/conversation/scenarios.json --release "$version" "$@" -- tests/external/java-send/run.sh "$version"
}

# table FILE…: prints a table of scenarios and releases (= equal, X different, - skipped), then the differences and the reasons for skipping.
table() {
  awk -F '\t' '
    FNR == 1 { release[++releases] = $1 }
    { if (!($2 in seen)) { seen[$2]; scenario[++scenarios] = $2 } verdict[$2, $1] = $3 }
    END {
      printf "scenario"; for (j = 1; j <= releases; ++j) printf "\t%s", release[j]; print ""
      for (i = 1; i <= scenarios; ++i) {
        printf "%s", scenario[i]
        for (j = 1; j <= releases; ++j) printf "\t%s", verdict[scenario[i], release[j]]
        print ""
      }
    }' "$@" >build/report/conversation.tsv
  sed 's/\tequal/\t=/g; s/\tdifferent/\tX/g; s/\tskipped/\t-/g' build/report/conversation.tsv | column -t -s $'\t'
  printf '\n'
  awk -F '\t' '$3 != "equal" { print $3 ": " $1 ": " $2 ": " $5 }' "$@"
}

bad=0
# shellcheck disable=SC2086  # one word a version
tests/external/java-send/build.sh $versions >&2 || exit 1
rm -rf "$talks" && mkdir -p "$talks"
files=() tallies=()
for version in $versions; do
  converse "$version" --unlike "$(unlike "$version")" --out "$talks/$version.tsv" 2>"$talks/$version.txt" >/dev/null || bad=1
  cat "$talks/$version.txt" >&2
  [ -s "$talks/$version.tsv" ] || exit 1
  files+=("$talks/$version.tsv") tallies+=("$talks/$version.txt")
done
table "${files[@]}"
printf '\n'
cat "${tallies[@]}"
exit "$bad"
