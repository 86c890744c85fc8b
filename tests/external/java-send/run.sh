#!/usr/bin/env bash
# Starts the driver for real Java producers: tests/external/java-send/run.sh --help
set -euo pipefail
# shellcheck source=tests/external/java-selection/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/../java-selection/release.sh"

release tests/external/java-send sender "Starts the driver for real producers of this release. It reads requests from stdin and answers on stdout: see tests/external/java-send/README.md." "$@"
# sendMessageWithVIPChannel: 4.2.0 would send to another port of the broker.
# namesrv.domain: a producer without a name server looks for one there, over HTTP; no server listens on this port.
start 512m -Djava.net.preferIPv4Stack=true \
  -Dcom.rocketmq.sendMessageWithVIPChannel=false -Drocketmq.namesrv.domain=127.0.0.1:9 \
  -cp "$out/sender:$out/classes:$out/lib/*" sidestep.adapter.SenderMain "$out/jars/$version" "$out/jars/shared"
