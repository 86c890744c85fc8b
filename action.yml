# Checks a RocketMQ client in GitHub Actions: docs/test-your-client.md
# This file is untested: GitHub has never run it.
name: sidestep
description: Check how a RocketMQ client copes with sick brokers
inputs:
  command:
    description: the command that starts your program, or your adapter
    required: true
  rule:
    description: for an adapter, the rule that `sidestep conform` compares it with, such as strict
    default: ""
  options:
    description: more options for `sidestep check` or `sidestep conform`, such as --known-failures known.txt
    default: ""
  version:
    description: a release of sidestep. Needed if you use this action by a branch or a commit
    default: ""
runs:
  using: composite
  steps:
    - shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        RULE: ${{ inputs.rule }}
        OPTIONS: ${{ inputs.options }}
        REPOSITORY: ${{ github.action_repository }}
        VERSION: ${{ inputs.version || github.action_ref }}
        GH_TOKEN: ${{ github.token }}
      run: |
        gh release download "$VERSION" --repo "$REPOSITORY" --pattern "*-linux-$(uname -m).tar.gz" --dir "$RUNNER_TEMP" --clobber
        tar -xzf "$RUNNER_TEMP"/sidestep-*.tar.gz --strip-components=1 -C "$RUNNER_TEMP"
        if [ -n "$RULE" ]; then verb=(conform --rule "$RULE"); else verb=(check --markdown "$GITHUB_STEP_SUMMARY"); fi
        judge() { "$RUNNER_TEMP/bin/sidestep" "${verb[@]}" $OPTIONS "$@" -- sh -c "$COMMAND"; }
        if ls sidestep-failures/*.json 2>/dev/null; then judge --cases sidestep-failures; fi
        judge --out sidestep-failures
