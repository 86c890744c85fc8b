# Runs the checks that every change must pass.
# GitHub has never run this file. actionlint accepts it, and .ci/run, which does the work, is tested.
# The project of the jobs macos and windows has only been cross-compiled.
name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD" && .ci/run
      - uses: actions/upload-artifact@v4
        if: failure() || cancelled()
        with: {name: report, path: build/report}
  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - run: brew install boost cli11 googletest libnghttp2 openssl@3 protozero pugixml
      - run: cmake -S tests/portable -B build && cmake --build build -j 3
      - run: ctest --test-dir build --output-on-failure
      - run: client/tests/portable/sends.sh build/sidestep/bin/sidestep build/bin/client_test
      - run: build/sidestep/bin/sidestep conform --rule modern --clock -- python3 examples/port/adapter.py
  windows:
    runs-on: windows-latest
    timeout-minutes: 45
    defaults:
      run: {shell: "msys2 {0}"}
    steps:
      - run: git config --global core.autocrlf false
        shell: bash
      - uses: actions/checkout@v4
      - uses: msys2/setup-msys2@v2
        with:
          msystem: ucrt64
          pacboy: boost:p cmake:p gcc:p gtest:p ninja:p openssl:p zlib:p
      - run: cmake -S tests/portable -B build -G Ninja && cmake --build build
      - run: ctest --test-dir build --output-on-failure
