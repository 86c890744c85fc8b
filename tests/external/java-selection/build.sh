#!/usr/bin/env bash
# Builds the Java adapter and fetches the published jars of the releases that it drives: tests/external/java-selection/build.sh --help
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
out=$(cd "$here/../../.." && pwd)/build/java
# The core has the only list of the published releases.
all=$(grep -ohP '(Release|OtherName)\{"\K[0-9.]+(?=")' "$here"/../../../src/core/rule{,_names}.cpp | sort -V | paste -sd ' ')
retry_for=${RETRY_SECONDS:-300}

usage() {
  cat <<TEXT
usage: tests/external/java-selection/build.sh [--list | VERSION…]

Compiles the Java adapter and fetches the published jars of these releases with Maven. Default: all releases:
$all
--list only prints these names.

All output goes to build/java. Jars that are already there are not fetched again. If Maven cannot fetch all jars in one run, the script
tries each release separately. build/java/versions lists the requested releases, one per line.

Exit codes: 0 all releases are ready, 1 a jar could not be fetched or the adapter does not compile, 2 wrong arguments or a missing tool.
TEXT
}

complain() { printf '%s\n' "tests/external/java-selection: $*" >&2; }

case ${1:-} in
  -h | --help) usage; exit 0 ;;
  --list) echo "$all"; exit 0 ;;
  -*) complain "unknown option $1"; usage >&2; exit 2 ;;
esac
versions=${*:-$all}
for version in $versions; do
  case " $all " in *" $version "*) ;; *) complain "unknown version $version"; usage >&2; exit 2 ;; esac
done
for tool in javac mvn; do
  command -v "$tool" >/dev/null || { complain "$tool is missing; on Debian install default-jdk-headless and maven"; exit 2; }
done

# ---- the jars, as lines of GROUP ARTIFACT VERSION FOLDER ----

# The libraries of the adapter and of the client. They do not affect a selection, so all releases can share one version.
shared_jars() {
  cat <<JARS
org.ow2.asm asm 9.7 lib
com.google.code.gson gson 2.10.1 lib
io.netty netty-all 4.1.65.Final jars/shared
org.apache.commons commons-lang3 3.12.0 jars/shared
commons-validator commons-validator 1.7 jars/shared
com.alibaba fastjson 1.2.83 jars/shared
com.alibaba.fastjson2 fastjson2 2.0.43 jars/shared
com.google.guava guava 32.0.1-jre jars/shared
org.slf4j slf4j-api 1.7.36 jars/shared
JARS
}

jars_of() {
  local version=$1 part published=$1
  case $version in 4.[01].0) published=$version-incubating ;; esac
  for part in client common remoting; do echo "org.apache.rocketmq rocketmq-$part $published jars/$version"; done
  case $version in 5.5.*) echo "com.alibaba.fastjson2 fastjson2 2.0.59 jars/$version" ;; esac  # sending needs a newer one than the shared jar
  case $version in
    4.[012].0) ;;                                                                                # uses slf4j directly
    4.* | 5.0.*) echo "org.apache.rocketmq rocketmq-logging $version jars/$version" ;;
    *) echo "io.github.aliyunmq rocketmq-slf4j-api 1.0.1 jars/$version" ;;                       # without a backend: logs nothing
  esac
}

jars_of_all() { local version; shared_jars; for version in $versions; do jars_of "$version"; done; }

# Copies the lines of stdin whose jar is missing.
missing() {
  local group artifact version folder
  while read -r group artifact version folder; do
    [ -s "$out/$folder/$artifact-$version.jar" ] || echo "$group $artifact $version $folder"
  done
}

# ---- fetching ----

# fetch SECONDS [OPTION…]: fetches the jars on stdin in one Maven run. Transitive dependencies are left out: the client has over a hundred,
# and a selection needs about seven. The time-outs end the build if the repository cannot be reached.
fetch() {
  local seconds=$1 items="" pom="$out/fetch/pom.xml" log="$out/fetch/log" group artifact version folder
  shift
  while read -r group artifact version folder; do
    items+="<artifactItem><groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version><outputDirectory>$out/$folder</outputDirectory></artifactItem>"
  done
  [ -n "$items" ] || return 0
  cat >"$pom" <<POM
<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>
<groupId>sidestep</groupId><artifactId>fetch</artifactId><version>1</version><packaging>pom</packaging>
<build><plugins><plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.6.1</version>
<configuration><artifactItems>$items</artifactItems></configuration></plugin></plugins></build></project>
POM
  timeout --kill-after=10 "$seconds" mvn -B -q "$@" -f "$pom" \
    -Daether.connector.connectTimeout=10000 -Daether.connector.requestTimeout=30000 -Dmaven.wagon.http.retryHandler.count=1 \
    -Dmaven.wagon.rto=30000 -Dmaven.artifact.threads=8 dependency:copy >"$log" 2>&1 </dev/null && return 0
  grep -m 3 ERROR "$log" >&2 || true
  cat "$log" >>"$out/fetch/failures"
  return 1
}

# Fetches the shared jars, then each release separately. -U makes Maven retry downloads that failed before.
fetch_one_by_one() {
  local version begin=$SECONDS
  complain "Maven could not fetch all jars in one run; trying each release separately"
  shared_jars | missing | fetch 120 -U || return 0
  for version in $versions; do
    [ $((SECONDS - begin)) -lt "$retry_for" ] || { complain "gave up after $retry_for s"; return 0; }
    jars_of "$version" | missing | fetch 120 -U || complain "$version could not be fetched"
  done
}

mkdir -p "$out/classes" "$out/home" "$out/fetch"
: >"$out/versions"
: >"$out/fetch/failures"
jars_of_all | missing | fetch 280 || fetch_one_by_one

lacking=$(jars_of_all | missing | awk '{ printf " %s-%s", $2, $3 }')
[ -z "$lacking" ] || { complain "Maven could not fetch:$lacking. See build/java/fetch/failures; check the network and Maven's settings"; exit 1; }

javac --release 11 -Xlint:all,-options -d "$out/classes" -cp "$out/lib/*" "$here"/src/sidestep/adapter/*.java || exit 1
# shellcheck disable=SC2086  # one word a version
printf '%s\n' $versions >"$out/versions"
echo "tests/external/java-selection: ready to run: $versions"
