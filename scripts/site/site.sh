# ./dev site. The file `dev` reads this one.

SITE=build/site

# fetch_npm NAME VERSION: unpacks a package into $SITE/NAME.
fetch_npm() {
  [ -f "$SITE/$1-$2.tgz" ] || (cd $SITE && npm pack --silent "$1@$2" >/dev/null)
  mkdir -p "$SITE/$1"
  tar -xzf "$SITE/$1-$2.tgz" -C "$SITE/$1" --strip-components=1 --exclude='*.map' --exclude=chunks
}

# build_wasm NAME SOURCE...: builds $SITE/NAME.wasm. The linker drops the functions that read files.
build_wasm() {
  local module=$SITE/$1
  say "building the $1 as WebAssembly"
  shift
  # Only Boost may come from /usr/include, whose C library is not that of WebAssembly.
  mkdir -p $SITE/include
  ln -sfn /usr/include/boost $SITE/include/boost
  printf '#include "%s"\n' "$@" >"$module.cpp"
  $(command -v ccache) "$SIDESTEP_CLANG" --target=wasm32-wasi -std=c++20 -O2 \
    -isystem "$(dirname "$(llvm_tool clang)")/../include/wasm32-wasi/c++/v1" \
    -isystem $SITE/include -I. -Isrc/sidestep -Itools \
    -DBOOST_DISABLE_THREADS -DBOOST_SYSTEM_DISABLE_THREADS -c "$module.cpp" -o "$module.o"
  "$SIDESTEP_CLANG" --target=wasm32-wasi -mexec-model=reactor \
    -Wl,--strip-all,-z,stack-size=1048576,--max-memory=1073741824 "$module.o" -o "$module.wasm"
}

build_playground() {
  local source sources=()
  build_wasm stepper tools/playground/stepper.cpp src/sidestep/testing/{calls,judge}.cpp
  for source in tools/playground/playground.cpp src/sidestep/support/json/*.cpp \
    util/{json_document,text_layout}.cpp tools/simulator/*.cpp; do
    [ "$source" = tools/simulator/runner.cpp ] || sources+=("$source")  # that file needs threads
  done
  build_wasm simulator "${sources[@]}"
}

cmd_site() {
  no_options site "$@"
  need build venv fonts wasm doxygen
  find_clang
  need_programs npm chromium
  if ! cmp -s scripts/site/requirements.txt $SITE/venv/requirements.txt; then
    say "installing MkDocs"
    python3 -m venv --clear $SITE/venv
    $SITE/venv/bin/pip install --quiet --disable-pip-version-check -r scripts/site/requirements.txt
    cp scripts/site/requirements.txt $SITE/venv
  fi
  fetch_npm mermaid 11.4.1
  fetch_npm uplot 1.6.32
  build_playground
  build release sidestep
  NO_MKDOCS_2_WARNING=1 $SITE/venv/bin/python -B -m mkdocs build --strict
  $SITE/venv/bin/python -B tests/external/browser/site_test.py $SITE/html "$REPORT/site" $BIN
  say "to read the site, run: python3 -m http.server --bind 127.0.0.1 --directory $SITE/html"
}
