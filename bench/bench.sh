# ./dev bench. Sourced by ./dev.
# shellcheck shell=bash

# time_java VERSION API: times a Java client.
time_java() {
  say "timing the Java client $1"
  bench/java/run.sh "$1" "$2" "$PWD/$REPORT/bench-java-$1.json"
}

cmd_bench() {
  case $* in
    "" | --write) ;;
    --faults) need_client; compare_rules; return ;;
    *) die "bench: unknown option $*" ;;
  esac
  need build test bench java
  build test sidestep_bench
  say "timing sidestep"
  build/release/bin/sidestep_bench --benchmark_min_time=0.05 --benchmark_repetitions=5 \
    --benchmark_report_aggregates_only=true \
    --benchmark_out="$REPORT/bench.json" --benchmark_out_format=json >"$REPORT/bench.txt"
  time_java 4.7.1 v4
  time_java 5.5.1 v5
  python3 -Bm bench.side_by_side "$REPORT/bench.json" \
    "4.7.1=classic=$REPORT/bench-java-4.7.1.json" "5.5.1=modern=$REPORT/bench-java-5.5.1.json" \
    | tee "$REPORT/bench-side-by-side.txt"
  if has_client; then bench_sends "$@"; fi
}
