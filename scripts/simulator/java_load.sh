#!/usr/bin/env bash
# Starts Load.java for one release: tools/simulate/java_load.sh --help
set -euo pipefail
# shellcheck source=tests/clients/java-selection/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../tests/clients/java-selection/release.sh"

release tests/clients/java-selection load "Starts tools/simulate/Load.java with the published client of this release. ./dev slow calibrate compiles it." "$@"
start 512m -Xss256k -Djava.net.preferIPv4Stack=true -Dcom.rocketmq.remoting.client.worker.size=1 \
  -cp "$out/load:$out/jars/$version/*:$out/jars/shared/*" Load
