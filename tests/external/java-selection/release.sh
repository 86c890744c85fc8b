# Starts java with the published client of one release. Sourced by tests/external/java-selection/run.sh and tests/external/java-send/run.sh.
# shellcheck shell=bash

out=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)/build/java

# release FOLDER CLASSES WHAT [ARGUMENT…]: checks the arguments of FOLDER/run.sh, and sets `version`. WHAT describes the script.
release() {
  local folder=$1 classes=$2 what=$3 rc=2; shift 3
  version=${1:-}
  if [ $# != 1 ] || [[ $version = -* ]]; then
    case $version in -h | --help) rc=0 ;; *) exec >&2 ;; esac
    printf '%s\n' "usage: $folder/run.sh VERSION" "" "$what" \
      "Run $folder/build.sh VERSION first. The environment variable SIDESTEP_JAVA_FLAGS adds options for java." \
      "Exit code 2: wrong arguments, or the release is not built."
    exit "$rc"
  fi
  [ -d "$out/jars/$version" ] && [ -d "$out/$classes" ] || { echo "$folder: $version is not built; run $folder/build.sh $version" >&2; exit 2; }
}

# start HEAP OPTION…: replaces the script by java.
# user.home, logUseSlf4j: writing the client's log files would take longer than its selections; slf4j without a backend logs nothing.
# TieredStopAtLevel=1: runs are short, and measurements show that the second compiler costs more time than it saves.
start() {
  local heap=$1; shift
  mkdir -p "$out/home"
  # shellcheck disable=SC2086  # one word an option
  exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:auto -Xms64m -Xmx"$heap" ${SIDESTEP_JAVA_FLAGS:-} \
    -Duser.home="$out/home" -Drocketmq.client.logUseSlf4j=true -Drocketmq.client.log.loadconfig=false "$@"
}
