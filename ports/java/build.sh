#!/usr/bin/env bash
# Compiles the library, its adapter and the two programs for `sidestep check` into build/java/port. Users build the jar with Maven instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

[ -d build/java/jars/5.5.1 ] || tests/external/java-selection/build.sh 5.5.1
rm -rf build/java/port
javac -J-XX:TieredStopAtLevel=1 --release 8 -Xlint:all,-options,-path -Werror -d build/java/port -cp 'build/java/jars/5.5.1/*:build/java/jars/shared/*:build/java/lib/*' \
  ports/java/library/src/main/java/sidestep/*.java ports/java/library/src/test/java/sidestep/{Adapter,Play}.java ports/java/examples/Send*.java
