#!/usr/bin/env bash
# Starts the adapter for one release: tests/external/java-selection/run.sh --help
set -euo pipefail
# shellcheck source=tests/external/java-selection/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"

main=Main
[ "${1:-}" != --lines ] || { main=Lines; shift; }
release tests/external/java-selection classes "Starts the Java adapter with the published client of this release. It speaks the adapter protocol (spec/adapter.md) on stdin and stdout. With --lines before VERSION, it reads the five lines of spec/guarantees.md instead." "$@"
# add-opens: the adapter reads the counters of other threads, see Slots.java.
start 1g --add-opens java.base/java.lang=ALL-UNNAMED \
  -cp "$out/classes:$out/lib/*" sidestep.adapter.$main "$version" "$out/jars/$version" "$out/jars/shared"
