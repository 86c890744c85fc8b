# ./dev fuzz. Sourced by ./dev.
# shellcheck shell=bash

# The folder of a harness: the client's are in client/fuzz.
home_of() { if [ -d "client/fuzz/corpus/$1" ]; then echo client/fuzz; else echo fuzz; fi; }
harnesses() { { ls fuzz/corpus; ! has_client || ls client/fuzz/corpus; } | xargs; }
is_harness() { [ -f "$(home_of "$1")/support/$1.options" ]; }

# prepare_harnesses NAME…: installs what they need, and sets `preset`. Only those of fuzz/outer and
# client/fuzz need the protocol.
prepare_harnesses() {
  local name groups=(reference python sanitizers)
  preset=core-asan
  for name; do
    if [ ! -f "fuzz/${name}_fuzz.cpp" ]; then preset=asan groups=(build test sanitizers); fi
  done
  need "${groups[@]}"
  find_clang
}

# build_fuzzers PRESET NAME…: they share the libraries with the tests of this preset.
build_fuzzers() {
  local preset=$1; shift
  configure "$preset" -DSIDESTEP_FUZZING_ENGINE=-fsanitize=fuzzer
  build "$preset" "${@/%/_fuzz}"
}

fuzz_coverage() {
  local out=build/fuzz-coverage/bin name names folder objects=()
  need build sanitizers
  find_clang
  read -r -a names <<<"$(harnesses)"
  build_fuzzers fuzz-coverage "${names[@]}"
  for name in "${names[@]}"; do
    LLVM_PROFILE_FILE=$out/$name.profraw "$out/${name}_fuzz" \
      -runs=0 "$(home_of "$name")/corpus/$name" >"$out/$name.log" 2>&1 \
      || die "an input of the corpus $name breaks a property; see $out/$name.log"
    objects+=(-object "$out/${name}_fuzz")
  done
  "$(llvm_tool llvm-profdata)" merge -o $out/all.profdata $out/*.profraw
  for folder in src/sidestep/*/ $(has_client && echo client/src/); do
    "$(llvm_tool llvm-cov)" report -instr-profile=$out/all.profdata "${objects[@]:1}" \
      -sources "$folder" 2>/dev/null \
      | awk -v folder="$folder" '/^TOTAL/ { print folder, "the corpora reach", $10,
          "of the lines and", $13, "of the branches" }'
  done
}

cmd_fuzz() {
  [ "$*" != --coverage ] || { fuzz_coverage; return; }
  local word preset names=() seconds=60 merge=""
  if [ $# = 2 ] && is_harness "$1" && [ -f "$2" ]; then
    prepare_harnesses "$1"
    build_briefly "$preset" "sidestep_$1_replay"
    UBSAN_OPTIONS=print_stacktrace=1 "build/$preset/bin/sidestep_$1_replay" "$2"
    echo "The input passes."
    return
  fi
  for word; do
    if [[ $word =~ ^[1-9][0-9]*$ ]]; then seconds=$word
    elif [ "$word" = --merge ]; then merge=$word
    elif is_harness "$word"; then names+=("$word")
    else die "unknown argument: $word. The harnesses are: $(harnesses)"
    fi
  done
  [ "${#names[@]}" != 0 ] || read -r -a names <<<"$(harnesses)"
  prepare_harnesses "${names[@]}"
  build_fuzzers "$preset" "${names[@]}"
  JOBS=$JOBS python3 -B fuzz/support/fuzz.py $merge "build/$preset/bin" "$seconds" "${names[@]}"
}
