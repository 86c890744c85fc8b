# Checks a RocketMQ client in GitHub Actions: docs/test-your-client.md
# This file is untested: GitHub has never run it.
name: sidestep
description: Check how a RocketMQ client chooses queues and steers around sick brokers
inputs:
  adapter:
    description: the command that starts your adapter
    required: true
  profile:
    description: what the client is compared with
    default: delivery
  options:
    description: more options for `sidestep check`, such as --allow-skips
    default: ""
  version:
    description: a release of sidestep. Needed if you use this action by a branch or a commit
    default: ""
runs:
  using: composite
  steps:
    - shell: bash
      env:
        ADAPTER: ${{ inputs.adapter }}
        PROFILE: ${{ inputs.profile }}
        OPTIONS: ${{ inputs.options }}
        REPOSITORY: ${{ github.action_repository }}
        VERSION: ${{ inputs.version || github.action_ref }}
        GH_TOKEN: ${{ github.token }}
      run: |
        gh release download "$VERSION" --repo "$REPOSITORY" --pattern "*-linux-$(uname -m).tar.gz" --dir "$RUNNER_TEMP" --clobber
        tar -xzf "$RUNNER_TEMP"/sidestep-*.tar.gz --strip-components=1 -C "$RUNNER_TEMP"
        check() { "$RUNNER_TEMP/bin/sidestep" check --profile "$PROFILE" "$@" -- sh -c "$ADAPTER"; }
        if ls sidestep-failures/*.json 2>/dev/null; then check $OPTIONS --cases sidestep-failures; fi
        if [ "$PROFILE" = delivery ]; then OPTIONS="$OPTIONS --out sidestep-failures"; fi
        check $OPTIONS
