# ./dev bench. Sourced by ./dev.
# shellcheck shell=bash

# time_java VERSION ROW API: times a Java client and prints VERSION=ROW=FILE, an argument of bench/side_by_side.py. Prints nothing if Maven
# cannot fetch the client.
time_java() {
  local version=$1 row=$2 api=$3 out=$PWD/$REPORT/bench-java-$1.json rc=0
  say "timing the Java client $version"
  bench/java/run.sh "$version" "$api" "$out" || rc=$?
  case $rc in
    0) echo "$version=$row=$out" ;;
    3) say "leaving out the Java client $version: Maven could not fetch it" ;;
    *) die "timing the Java client $version failed" ;;
  esac
}

# time_include HEADER…: prints the processor time that the compiler needs for these headers: the shortest of five runs.
time_include() {
  local TIMEFORMAT='%U %S'
  for _ in 1 2 3 4 5; do time g++ -std=c++20 -O2 -Ibuild/release/include -xc++ -c -o /dev/null - < <(printf '#include <%s>\n' "$@"); done 2>&1 \
    | awk -v headers="$*" '!/^[0-9., ]+$/ { print; next }
        NR == 1 || $1 + $2 < least { least = $1 + $2 } END { printf "%.2f s to include %s\n", least, headers }'
}

cmd_bench() {
  case ${1:-} in "" | --write) ;; *) die "bench: unknown option $1" ;; esac
  need build test java
  command -v go >/dev/null || need go
  build test sidestep_bench sidestep_bench_client sidestep
  say "timing the compiler"
  time_include sidestep/net/producer.h
  time_include functional map memory string vector
  say "timing sidestep"
  build/release/bin/sidestep_bench --benchmark_min_time=0.05 --benchmark_repetitions=5 --benchmark_report_aggregates_only=true \
    --benchmark_out="$REPORT/bench.json" --benchmark_out_format=json >"$REPORT/bench.txt"
  local java
  java=$(time_java 4.9.7 4.9.4 v4; time_java 5.5.0 5.2.0 v5)
  # shellcheck disable=SC2086  # one word a version
  python3 -B bench/side_by_side.py "$REPORT/bench.json" $java | tee "$REPORT/bench-side-by-side.txt"
  say "timing sends of sidestep and of the published clients"
  python3 -B bench/clients/run.py build/release/bin/sidestep_bench_client build/release/bin/sidestep --wire "$REPORT/bench.json" "$@"
}
