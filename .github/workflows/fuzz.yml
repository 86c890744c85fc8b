# Fuzzing with ClusterFuzzLite: briefly for each pull request, and for longer every night. The nightly run also prunes the corpus.
# ClusterFuzzLite keeps the corpus as an artifact, and each run starts from that of the last night.
# Each job needs the checkout: without project.yaml, the fuzzers run on an older Ubuntu than they were built on.
#
# GitHub has never run this file. actionlint accepts it.
name: fuzz
on:
  pull_request:
  schedule: [{cron: "0 2 * * *"}]
permissions: read-all
jobs:
  fuzz:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        sanitizer: [address, undefined]
    steps:
      - uses: actions/checkout@v4
      - uses: google/clusterfuzzlite/actions/build_fuzzers@v1
        with:
          language: c++
          sanitizer: ${{ matrix.sanitizer }}
      - uses: google/clusterfuzzlite/actions/run_fuzzers@v1
        with:
          github-token: ${{ secrets.GITHUB_TOKEN }}
          sanitizer: ${{ matrix.sanitizer }}
          mode: ${{ github.event_name == 'schedule' && 'batch' || 'code-change' }}
          fuzz-seconds: ${{ github.event_name == 'schedule' && 3600 || 300 }}
      - if: failure()
        run: mkdir -p build/report && sudo cp -r out/artifacts build/report/fuzz
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: report-${{ matrix.sanitizer }}
          path: build/report
  prune:
    if: github.event_name == 'schedule' && !cancelled()
    needs: fuzz
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: google/clusterfuzzlite/actions/build_fuzzers@v1
        with: {language: c++}
      - uses: google/clusterfuzzlite/actions/run_fuzzers@v1
        with: {github-token: "${{ secrets.GITHUB_TOKEN }}", mode: prune, fuzz-seconds: 600}
  coverage:
    if: github.event_name == 'schedule'
    needs: prune
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: google/clusterfuzzlite/actions/build_fuzzers@v1
        with: {language: c++, sanitizer: coverage}
      - uses: google/clusterfuzzlite/actions/run_fuzzers@v1
        with: {github-token: "${{ secrets.GITHUB_TOKEN }}", mode: coverage, sanitizer: coverage, fuzz-seconds: 600}
