#!/usr/bin/env bash
# Builds the driver for real Java producers: tests/external/java-send/build.sh --help
set -euo pipefail

usage() {
  cat <<'TEXT'
usage: tests/external/java-send/build.sh [VERSION…]

Fetches the published jars with tests/external/java-selection/build.sh, and compiles the driver for real Java producers.
Exit codes: those of tests/external/java-selection/build.sh; also 1 if the driver does not compile.
TEXT
}
case ${1:-} in -h | --help) usage; exit 0 ;; esac

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
out=$(cd "$here/../../.." && pwd)/build/java
"$here/../java-selection/build.sh" "$@"
mkdir -p "$out/sender"
javac --release 11 -Xlint:all,-options -d "$out/sender" -cp "$out/classes:$out/lib/*" "$here"/src/sidestep/adapter/*.java || exit 1
