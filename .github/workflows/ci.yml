# All checks that can fail the workflow are in .ci/run, so that a contributor's machine runs the same ones.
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
      # The binary of uWebSockets.js needs the C library of Debian 13.
      image: ${{ matrix.step == 'uws' && 'node:26-trixie' || 'node:26-bookworm' }}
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
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # The runner's user owns the checkout, so git would refuse it to the container's root.
      - run: chown -R root .
      - if: matrix.step == 'uws'
        run: node scripts/set-up.mjs && npm install --no-save --ignore-scripts --allow-git=root uNetworking/uWebSockets.js#v20.69.0
      - run: .ci/run ${STEP:+"$STEP"}
        env:
          STEP: ${{ matrix.step }}

  # The next two jobs have not run anywhere, so they may fail without failing the workflow.
  images:
    name: image ${{ matrix.folder }}
    runs-on: ubuntu-latest
    continue-on-error: true
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { folder: container, targets: quorumbook }
          - { folder: docker, targets: game-node auth-server certificates cli }
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: for target in $TARGETS; do docker build --file "deploy/$FOLDER/Dockerfile" --target "$target" .; done
        env:
          FOLDER: ${{ matrix.folder }}
          TARGETS: ${{ matrix.targets }}

  systems:
    name: ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    continue-on-error: true
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm test
      - if: ${{ !cancelled() }}
        run: npm run drill
