# ./dev site. The file `dev` reads this one.

SITE=build/site

cmd_site() {
  local mermaid=11.4.1
  no_options site "$@"
  need venv fonts
  need_programs npm chromium
  if ! cmp -s scripts/site/requirements.txt $SITE/venv/requirements.txt; then
    say "installing MkDocs"
    python3 -m venv --clear $SITE/venv
    $SITE/venv/bin/pip install --quiet --disable-pip-version-check -r scripts/site/requirements.txt
    cp scripts/site/requirements.txt $SITE/venv
  fi
  [ -f $SITE/mermaid-$mermaid.tgz ] || (cd $SITE && npm pack --silent mermaid@$mermaid >/dev/null)
  tar -xzf $SITE/mermaid-$mermaid.tgz -C $SITE package/dist/mermaid.min.js
  NO_MKDOCS_2_WARNING=1 $SITE/venv/bin/python -B -m mkdocs build --strict
  $SITE/venv/bin/python -B tests/external/browser/site_test.py $SITE/html "$REPORT/site"
  say "to read the site, run: python3 -m http.server --bind 127.0.0.1 --directory $SITE/html"
}
