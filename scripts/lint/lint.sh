# ./dev lint. The file `dev` reads this one.
# shellcheck shell=bash

clang_format() { own_files '*.cpp' '*.h' '*.java' | xargs -P "$JOBS" -n 100 "$CLANG_FORMAT" "$@"; }
run_ruff() { own_files '*.py' | xargs "$RUFF" "$@" --config scripts/lint/ruff.toml --quiet; }

# checked_files PATHSPEC…: those that are not exempt from clang-tidy and mypy.
checked_files() { own_files "$@" | grep -vxFf scripts/lint/exempt.txt || true; }

# Tests need no annotations. An exempt module has none either, so mypy does not follow imports.
check_types() {
  say "running mypy"
  checked_files '*.py' ':!tests/' ':!*/tests/*' ':!*_test.py' \
    | xargs -r -d '\n' "$MYPY" --strict --follow-imports=skip --explicit-package-bases \
      --cache-dir=build/mypy-cache || die "mypy complains, see above"
}

# The preset `dev` has a command for each single file. For a header, and for a source that this
# preset does not build, clang-tidy borrows the command of the nearest file.
check_with_clang_tidy() {
  local files
  files=$(checked_files '*.cpp' '*.h')
  [ -n "$files" ] || return 0
  say "running clang-tidy"
  need build test bench
  configure dev -DSIDESTEP_CLIENT="$(has_client && echo ON || echo OFF)"
  # Some findings in a header appear only where it is used, such as those in a template.
  xargs -d '\n' -P "$JOBS" -n 1 "$CLANG_TIDY" -p build/dev --quiet --warnings-as-errors='*' \
    --header-filter="/($(paste -sd '|' <<<"$files"))\$" --extra-arg=-fno-caret-diagnostics \
    <<<"$files" || die "clang-tidy complains, see above"
}

cmd_lint() {
  [[ $* =~ ^(--fix)?$ ]] || die "lint has no option $*; see ./dev lint --help"
  [ -e .git ] || die "lint needs a Git clone, because Git lists the files that it checks"
  find_linters
  need_programs shellcheck
  [ $# = 0 ] || { clang_format -i; run_ruff check --select I --fix; run_ruff format; }
  if ! clang_format --dry-run -Werror || ! run_ruff format --diff; then
    die "some files are not formatted; run: ./dev lint --fix"
  fi
  run_ruff check
  # The lower levels differ much between versions of ShellCheck.
  own_files dev .ci/run '*.sh' | xargs shellcheck --severity=warning
  python3 -Bm scripts.lint.all .
  check_types
  check_with_clang_tidy
}
