# ./dev slow portable: builds for Windows, for macOS and with libc++. Sourced by ./dev.
# shellcheck shell=bash

PORTABLE=$PWD/build/portable
ZIG_VERSION=0.14.1

slow_portable() {
  local target
  [[ $* =~ ^(windows|macos|libcxx)?$ ]] || die "slow portable takes windows, macos or libcxx"
  for target in ${1:-libcxx windows macos}; do "portable_$target"; done
}

# Installs the core, runs its examples, and compiles the property tests.
portable_libcxx() {
  need reference libcxx
  find_clang
  local folder=$PORTABLE/libcxx
  local options=(-G Ninja -DCMAKE_CXX_COMPILER="$SIDESTEP_CLANG" -DCMAKE_CXX_FLAGS=-stdlib=libc++
    -DCMAKE_COMPILE_WARNING_AS_ERROR=ON -DCMAKE_INSTALL_PREFIX="$folder/prefix")
  cmake -B "$folder/core" "${options[@]}" -DSIDESTEP_PRODUCER=OFF -DSIDESTEP_TESTS=OFF
  cmake --build "$folder/core" -j "$JOBS" --target all_verify_interface_header_sets install
  cmake -S examples/core -B "$folder/examples" "${options[@]}" -DCMAKE_PREFIX_PATH="$folder/prefix"
  cmake --build "$folder/examples" -j "$JOBS"
  find "$folder/examples" -maxdepth 1 -type f -executable -print0 | xargs -0 -n 1 env
  # Debian builds GoogleTest and RapidCheck for libstdc++, so nothing can be linked with them here.
  # That leaves out the mutants, which a program generates.
  local objects
  cmake -B "$folder/tests" "${options[@]}" -DCMAKE_BUILD_TYPE=Debug -DSIDESTEP_TESTS=ON
  objects=$(ninja -C "$folder/tests" -t targets all | grep -o '^proptests/.*\.o' | grep -v mutant)
  xargs ninja -C "$folder/tests" -j "$JOBS" <<<"$objects"
}

# Builds with MinGW, and runs the tests under Wine.
portable_windows() (
  local program libraries=$PORTABLE/win-64/Library
  need build test windows
  fetch_c_libraries win-64 openssl=3 zlib
  # GNU's ar and ld need minutes for the many sections of unoptimized code, so use those of LLVM.
  # Debian's MinGW ignores -fuse-ld, but finds this collect2.
  find_clang
  write_wrapper "$PORTABLE/collect2" "$(llvm_tool ld.lld)"
  cross_build Windows "$libraries" -DCMAKE_CXX_COMPILER=x86_64-w64-mingw32-g++-posix \
    -DCMAKE_AR="$(llvm_tool llvm-ar)" -DCMAKE_RANLIB="$(llvm_tool llvm-ranlib)" \
    -DCMAKE_EXE_LINKER_FLAGS="-static -B$PORTABLE"
  export WINEPREFIX=$PORTABLE/wine WINEPATH=$libraries/bin WINEDEBUG=-all
  export WINEDLLOVERRIDES=mscoree,mshtml,winedbg.exe=  # no downloads, and no debugger
  for program in "$PORTABLE"/Windows/bin/{core_*,corpus}.exe; do
    say "running ${program##*/} under Wine"
    GTEST_BRIEF=1 wine "$program"
  done
  # Wine's heap checks find a use after free at a thread's exit, but are too slow for all tests.
  WINEDEBUG=-all,warn+heap wine "$PORTABLE/Windows/bin/core_threads_test.exe"
  has_client || return 0
  build release sidestep
  client/tests/portable/sends.sh "$BIN/sidestep" wine "$PORTABLE/Windows/bin/client_test.exe"
)

# Compiles and links with Zig's Clang, which comes with the system headers of macOS. Nothing is run.
portable_macos() (
  local tool zig=$PORTABLE/zig
  need build test venv
  fetch_c_libraries osx-arm64 openssl=3 zlib libnghttp2 lz4-c zstd
  [ -x "$zig/bin/pip" ] || python3 -m venv "$zig"
  "$zig/bin/pip" install --quiet --disable-pip-version-check ziglang==$ZIG_VERSION
  for tool in "c++ -target aarch64-macos -g0 -fno-sanitize=undefined" ar ranlib; do
    write_wrapper "$zig/${tool%% *}" "$zig/bin/python" "-m ziglang $tool"
  done
  export ZIG_GLOBAL_CACHE_DIR=$zig/cache ZIG_LOCAL_CACHE_DIR=$zig/cache
  cross_build Darwin "$PORTABLE/osx-arm64" -DCMAKE_CXX_COMPILER="$zig/c++" -DCMAKE_AR="$zig/ar" \
    -DCMAKE_RANLIB="$zig/ranlib"
)

# write_wrapper FILE PROGRAM [ARGUMENTS]: a script that runs the program.
write_wrapper() {
  printf '#!/bin/sh\nexec "%s" %s "$@"\n' "$2" "${3:-}" >"$1"
  chmod +x "$1"
}

# cross_build SYSTEM LIBRARIES OPTION…: builds this folder's project without optimization.
cross_build() {
  fetch_cpp_sources
  cmake -S tests/portable -B "$PORTABLE/$1" -G Ninja -DCMAKE_SYSTEM_NAME="$1" "${@:3}" \
    -DCMAKE_FIND_ROOT_PATH="$2" -DCMAKE_PREFIX_PATH="$2" -DSOURCES="$PORTABLE/sources" \
    -DCMAKE_FIND_ROOT_PATH_MODE_{INCLUDE,LIBRARY,PACKAGE}=ONLY -DCMAKE_COMPILE_WARNING_AS_ERROR=ON
  cmake --build "$PORTABLE/$1" -j "$JOBS" -- -k 0
}

# fetch_c_libraries PLATFORM PACKAGE…: from conda-forge.
fetch_c_libraries() {
  [ ! -e "$PORTABLE/$1/complete" ] || return 0
  has micromamba || die "slow portable needs micromamba"
  CONDA_OVERRIDE_OSX=14 CONDA_OVERRIDE_WIN=10 \
    micromamba create -qy -p "$PORTABLE/$1" -c conda-forge --platform "$@"
  touch "$PORTABLE/$1/complete"
}

# Debian's portable headers, apart from those of Linux, and its source package of pugixml.
fetch_cpp_sources() (
  mkdir -p "$PORTABLE"/sources/{include,pugixml,lists/partial}
  cd "$PORTABLE/sources" || exit
  [ ! -e complete ] || return 0
  ln -sf /usr/include/{boost,CLI,protozero} include
  echo "deb-src $(debian_uri) bookworm main" >sources.list
  local_apt update
  local_apt source --download-only pugixml
  tar -xf pugixml_*.orig.tar.* --strip-components=1 -C pugixml
  touch complete
)
