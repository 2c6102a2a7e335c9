# All logic is in .ci/run, so that a contributor's machine runs the same checks.
name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  steps-of-all:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/run --all --json)" >> "$GITHUB_OUTPUT"

  check:
    name: ${{ matrix.step || 'gate' }}
    needs: steps-of-all
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # The steps install Debian's packages, and some create network namespaces and file systems.
    container:
      image: node:24-bookworm
      options: --privileged --init --shm-size=6g
    strategy:
      fail-fast: false
      matrix:
        # Without the name of a step, .ci/run is the gate.
        step: ${{ fromJSON(github.event_name == 'pull_request' && '[""]' || needs.steps-of-all.outputs.names) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # The runner's user owns the checkout, so git would refuse it to the container's root.
      - run: chown -R root .
      - run: .ci/run ${STEP:+"$STEP"}
        env:
          STEP: ${{ matrix.step }}
