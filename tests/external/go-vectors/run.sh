#!/usr/bin/env bash
# Adds the tests of examples/go-vectors to the published Go client, and runs them.
# Each VERSION.txt in this folder lists the known failures of one version.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
MEMORY_LIMIT_KIB=2000000
export ROCKETMQ_GO_LOG_LEVEL=fatal

for known_failures in tests/external/go-vectors/*.txt; do
  version=$(basename "$known_failures" .txt)
  module=github.com/apache/rocketmq-client-go/v2@$version
  client=build/go-vectors/$version
  log=build/report/go-vectors-$version.log

  go mod download "$module"
  rm -rf "$client" "$log"
  mkdir -p "$client/testdata" build/report
  cp -R --no-preserve=mode "$(go env GOMODCACHE)/$module/." examples/go-vectors/. "$client"
  cp spec/vectors/{classic_send,route,validation}.json "$client/testdata"
  cp "$known_failures" "$client/testdata/known_failures.txt"

  for package in internal producer; do
    (cd "$client/$package" && go test -c -vet=off -o vectors.test && ulimit -v $MEMORY_LIMIT_KIB \
      && ./vectors.test -test.run 'Vectors$' -test.v -test.timeout 1m) >>"$log" 2>&1 || status=1
  done
  # Go also reports success if no test or no case has run.
  for test in TestRouteVectors TestSendVectors TestValidationVectors; do
    grep -q -- " --- PASS: $test/" "$log" || { echo "no case of $test has passed" >&2; status=1; }
  done
  grep -vE -- '^PASS|--- (PASS|SKIP)|=== RUN|known failure:' "$log" >&2 || true
  echo "rocketmq-client-go $version: $(grep -c ' --- PASS' "$log") cases pass," \
    "$(grep -c ' --- SKIP' "$log") are known failures; see $log"
done
exit "${status:-0}"
