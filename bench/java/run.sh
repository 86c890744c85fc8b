#!/usr/bin/env bash
# Times a published Java client: bench/java/run.sh --help
set -euo pipefail

usage() {
  cat <<'TEXT'
usage: bench/java/run.sh VERSION API OUTPUT.json

Times the selection of a published Java client with JMH.

  VERSION      the release of the client
  API          v4 for releases up to 5.1.3, v5 for later ones
  OUTPUT.json  the file for the results, an absolute path

Environment: WARMUPS and ITERATIONS set the seconds of warm-up and of measurement (default 3 and 5).
Exit codes: 0 done, 1 the benchmark can't be fetched, compiled or run, 2 wrong arguments.
TEXT
}
case ${1:-} in -h | --help) usage; exit 0 ;; esac
[ $# = 3 ] || { usage >&2; exit 2; }
case $2 in v4 | v5) ;; *) usage >&2; exit 2 ;; esac
case $3 in /*) ;; *) usage >&2; exit 2 ;; esac
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."
version=$1 api=$2 output=$3
out=$PWD/build/bench-java/$version
python3 -Bm scripts.maven run "$out" bench/java/pom.xml compile dependency:build-classpath \
  -Dmdep.outputFile="$out/classpath" -Dclient.version="$version" -Dclient.api="$api" -Dout="$out"
# The client writes its logs to the user's home folder.
java -Duser.home="$out/home" -cp "$out/classes:$(cat "$out/classpath")" org.openjdk.jmh.Main \
  -f 1 -wi "${WARMUPS:-3}" -w 1 -i "${ITERATIONS:-5}" -r 1 -foe true -rf json \
  -rff "$output" >"$out/jmh.log" 2>&1 || { tail -n 20 "$out/jmh.log" >&2; exit 1; }
