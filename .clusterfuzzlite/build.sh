#!/bin/bash -eu
# Builds the fuzzers as OSS-Fuzz and ClusterFuzzLite ask for it. The caller sets $CXX, $CXXFLAGS,
# $LIB_FUZZING_ENGINE, $WORK and $OUT, and runs this script in the folder with the sources. ./dev
# fuzz uses it, too. Arguments: the harnesses to build, all if there are none.
#
# Afterwards $OUT has all that a fuzzer needs: the program, its libraries, options and dictionary,
# and its corpus.

CXXFLAGS=${CXXFLAGS//-stdlib=libc++/}  # the Debian packages of Boost are built for libstdc++
export CXXFLAGS

# shellcheck disable=SC2046  # one word for each harness
[ $# -gt 0 ] || set -- $(ls fuzz/corpus; ls client/fuzz/corpus 2>/dev/null)
cmake -G Ninja -S . -B "$WORK" -DSIDESTEP_TESTS="${SIDESTEP_TESTS:-OFF}" \
  -DSIDESTEP_CLIENT="${SIDESTEP_CLIENT:-ON}" \
  "-DSIDESTEP_FUZZING_ENGINE=$LIB_FUZZING_ENGINE" '-DCMAKE_BUILD_RPATH=$ORIGIN/lib'
cmake --build "$WORK" ${JOBS:+-j "$JOBS"} --target "${@/%/_fuzz}"

mkdir -p "$OUT/lib"
for name in "$@"; do
  home=fuzz
  [ -d "fuzz/corpus/$name" ] || home=client/fuzz
  program=$WORK/bin/${name}_fuzz
  cp "$program" "$OUT/"
  ldd "$program" | awk '$3 ~ /lib(boost|pugixml|z\.|ssl|crypto)/ { print $3 }' \
    | xargs -r cp -t "$OUT/lib"
  for extra in options dict; do
    file=$home/support/$name.$extra
    if [ -f "$file" ]; then cp "$file" "$OUT/${name}_fuzz.$extra"; fi
  done
  (cd "$home/corpus/$name" && python3 -m zipfile -c "$OUT/${name}_fuzz_seed_corpus.zip" ./*)
done
