#!/usr/bin/env bash
# Starts the adapter for one release: tests/external/java-selection/run.sh --help
set -euo pipefail
# shellcheck source=tests/external/java-selection/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"

release tests/external/java-selection classes "Starts the Java adapter with the published client of this release. It speaks the adapter protocol (spec/adapter.md) on stdin and stdout." "$@"
# add-opens: the adapter reads the counters of other threads, see Slots.java.
start 1g --add-opens java.base/java.lang=ALL-UNNAMED \
  -cp "$out/classes:$out/lib/*" sidestep.adapter.Main "$version" "$out/jars/$version" "$out/jars/shared"
