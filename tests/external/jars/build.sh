#!/usr/bin/env bash
# Fetches the published jars of these releases into build/java, and compiles the adapter for each:
# build.sh VERSION…
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/../../.."
out=$PWD/build/java
versions=${*:?usage: build.sh VERSION…}

# The jars are listed as lines of GROUP:ARTIFACT:VERSION FOLDER.

# The libraries of the adapter and of the client. They do not affect a selection, so all releases
# can share one version.
shared_jars() {
  cat <<JARS
org.ow2.asm:asm:9.7 lib
io.netty:netty-all:4.1.65.Final jars/shared
org.apache.commons:commons-lang3:3.12.0 jars/shared
commons-validator:commons-validator:1.7 jars/shared
com.alibaba:fastjson:1.2.83 jars/shared
com.alibaba.fastjson2:fastjson2:2.0.43 jars/shared
com.google.guava:guava:32.0.1-jre jars/shared
org.slf4j:slf4j-api:1.7.36 jars/shared
JARS
}

jars_of() {
  local version=$1 part published=$1
  case $version in 4.[01].0) published=$version-incubating ;; esac
  for part in client common remoting; do
    echo "org.apache.rocketmq:rocketmq-$part:$published jars/$version"
  done
  # Sending needs a newer one than the shared jar.
  case $version in 5.[5-9].*) echo "com.alibaba.fastjson2:fastjson2:2.0.59 jars/$version" ;; esac
  case $version in
    4.[012].0) ;;  # uses slf4j directly
    4.* | 5.0.*) echo "org.apache.rocketmq:rocketmq-logging:$version jars/$version" ;;
    # Without a backend: logs nothing.
    *) echo "io.github.aliyunmq:rocketmq-slf4j-api:1.0.1 jars/$version" ;;
  esac
}

jars_of_all() { local version; shared_jars; for version in $versions; do jars_of "$version"; done; }

# The rewritten classes of the client come first in the adapter's class path.
build_adapter() {
  local folder=$out/adapter/$1
  [ ! -f "$folder/ready" ] || [ -n "$(find "$here" -name '*.java' -newer "$folder/ready")" ] \
    || return 0
  javac -J-XX:TieredStopAtLevel=1 --release 11 -proc:none -d "$folder" \
    -cp "$out/lib/*:$out/jars/$1/*:$out/jars/shared/*" "$here"/*.java
  java -cp "$folder:$out/lib/*" Rewrite "$out/jars/$1"/rocketmq-client-*.jar "$folder"
  touch "$folder/ready"
}

mkdir -p "$out/home"
# Transitive dependencies are left out: the client has over a hundred, and a selection needs seven.
jars_of_all | python3 -Bm scripts.maven copy "$out"
for version in $versions; do build_adapter "$version"; done
