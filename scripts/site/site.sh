# ./dev site. The file `dev` reads this one.
# shellcheck shell=bash

SITE=build/site

# fetch_npm NAME VERSION: unpacks a package into $SITE/NAME.
fetch_npm() {
  [ -f "$SITE/$1-$2.tgz" ] || (cd $SITE && npm pack --silent "$1@$2" >/dev/null)
  mkdir -p "$SITE/$1"
  tar -xzf "$SITE/$1-$2.tgz" -C "$SITE/$1" --strip-components=1 --exclude='*.map' --exclude=chunks
}

build_stepper() {
  local module=$SITE/stepper
  say "building the stepper as WebAssembly"
  printf '#include "%s"\n' tools/playground/stepper.cpp src/sidestep/testing/{calls,judge}.cpp \
    >"$module.cpp"
  $(command -v ccache) "$SIDESTEP_CLANG" --target=wasm32-wasi -std=c++20 -O2 \
    -isystem "$(dirname "$(llvm_tool clang)")/../include/wasm32-wasi/c++/v1" \
    -I. -Isrc -c "$module.cpp" -o "$module.o"
  "$SIDESTEP_CLANG" --target=wasm32-wasi -mexec-model=reactor \
    -Wl,--strip-all,-z,stack-size=1048576,--max-memory=1073741824 "$module.o" -o "$module.wasm"
}

# Each warning of Doxygen is an error, unless allowed_warnings.txt has a pattern for it.
build_api_reference() {
  say "building the API reference"
  rm -rf $SITE/api
  doxygen scripts/site/Doxyfile
  sed -i 's/&amp;zwj;//g' $SITE/api/*.html  # Doxygen garbles a /* comment */ in an example
  if grep -vEf <(grep '^[^#]' scripts/site/allowed_warnings.txt) $SITE/doxygen.log >&2; then
    die "Doxygen has warnings, see above. Each public class and function needs a /// comment"
  fi
}

cmd_site() {
  no_options site "$@"
  need_client
  need venv fonts wasm doxygen
  find_clang
  need_programs npm chromium firefox
  if ! cmp -s scripts/site/requirements.txt $SITE/venv/requirements.txt; then
    say "installing MkDocs"
    python3 -m venv --clear $SITE/venv
    $SITE/venv/bin/pip install --quiet --disable-pip-version-check -r scripts/site/requirements.txt
    cp scripts/site/requirements.txt $SITE/venv
  fi
  fetch_npm mermaid 11.4.1
  build_api_reference
  build_stepper
  NO_MKDOCS_2_WARNING=1 $SITE/venv/bin/python -B -m mkdocs build --strict -f scripts/site/mkdocs.yml
  $SITE/venv/bin/python -B tests/external/browser/site_test.py $SITE/html "$REPORT/site"
  python3 -B tests/external/browser/firefox_test.py $SITE/html
  say "to read the site, run: python3 -m http.server --bind 127.0.0.1 --directory $SITE/html"
}
