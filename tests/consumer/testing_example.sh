#!/usr/bin/env bash
# Builds a copy of examples/testing. Each of its tests must pass, and must find the injected bug.
# usage: testing_example.sh FOLDER "TEST…" [CMAKE_OPTION…]
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
source=$1/source build=$1/build

cmake -E copy_directory "$root/examples/testing" "$source"
cmake -S "$source" -B "$build" -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON --no-warn-unused-cli "${@:3}"
cmake --build "$build"
ulimit -c 0
export RC_PARAMS="max_success=300 ${RC_PARAMS:-}"
for name in $2; do
  run=(ctest --test-dir "$build" -R "^$name\$" --no-tests=error --output-on-failure)
  "${run[@]}"
  output=$(INJECT_BUG=1 "${run[@]}" 2>&1 || true)
  [[ $output == *"the selector violates "* ]] || { echo "$name misses the bug: $output"; exit 1; }
done
python3 -B "$root/scripts/lint/readme.py" "$root" --page docs/test-in-cpp.md --cwd "$build"
