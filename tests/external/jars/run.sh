#!/usr/bin/env bash
# Starts the adapter with the published client of one release.
# With further arguments, it starts a class of this folder with the unchanged jars instead.
set -euo pipefail
out=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)/build/java

version=${1:?usage: run.sh VERSION [JAVA_OPTION… CLASS]}
shift
[ -f "$out/adapter/$version/ready" ] || {
  echo "run this first: tests/external/jars/build.sh $version" >&2
  exit 2
}
jars="$out/jars/$version/*:$out/jars/shared/*"
classes=$jars:$out/adapter/$version
if [ $# = 0 ]; then
  classes=$out/adapter/$version:$jars
  set -- Adapter
fi

# Runs are short, so the second JIT compiler costs more time than it saves.
# The client's log files would take longer than its selections; slf4j without a backend logs
# nothing.
exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms64m -Xmx512m \
  -Duser.home="$out/home" -Drocketmq.client.logUseSlf4j=true \
  -Drocketmq.client.log.loadconfig=false \
  -cp "$classes" "$@"
