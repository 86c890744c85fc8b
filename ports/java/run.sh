#!/usr/bin/env bash
# Starts a program that build.sh has compiled: ports/java/run.sh SendSync|SendAsync|sidestep.Adapter [VERSION]
set -euo pipefail
# shellcheck source=tests/external/java-selection/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../tests/external/java-selection/release.sh"

main=${1:?name a program: SendSync, SendAsync or sidestep.Adapter} version=${2:-5.5.1}
[ -d "$out/port" ] || { echo "ports/java: not built; run ports/java/build.sh" >&2; exit 2; }
[ -d "$out/jars/$version" ] || { echo "ports/java: the client is missing; run tests/external/java-selection/build.sh $version" >&2; exit 2; }
start 256m -cp "$out/port:$out/jars/$version/*:$out/jars/shared/*:$out/lib/*" "$main"
