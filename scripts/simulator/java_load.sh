#!/usr/bin/env bash
# Starts Load.java for one release: scripts/simulator/java_load.sh --help
set -euo pipefail
# shellcheck source=tests/external/java-selection/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../tests/external/java-selection/release.sh"

release tests/external/java-selection load "Starts scripts/simulator/Load.java with the published client of this release. ./dev slow calibrate compiles it." "$@"
start 512m -Xss256k -Djava.net.preferIPv4Stack=true -Dcom.rocketmq.remoting.client.worker.size=1 \
  -cp "$out/load:$out/jars/$version/*:$out/jars/shared/*" Load
