# The commands of .ci/run for every change, and the third tier once a week. docs/contributors/testing.md describes the tiers.
name: tests

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tiers-1-and-2:
    if: github.event_name == 'pull_request' || github.event_name == 'push'
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm test
          - npm run test:extended -- --shard=1/6
          - npm run test:extended -- --shard=2/6
          - npm run test:extended -- --shard=3/6
          - npm run test:extended -- --shard=4/6
          - npm run test:extended -- --shard=5/6
          - npm run test:extended -- --shard=6/6
          - npm run manual:build
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # Without root on Debian and network namespaces, the browser tests, the three machines and one fault run would be skipped.
    container: &container
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - &checkout
        uses: actions/checkout@v6
        with:
          # Some tests run the code of earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - &trust-checkout
        run: git config --system --add safe.directory '*'
      # The commands install RabbitMQ and other programs with it.
      - &micromamba
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ${{ matrix.command }}

  # SECURITY.md has the deadlines for what this finds. It does not run for a change, because a new advisory would fail every change.
  audit:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        folder: [clients/typescript, ., scripts/site/vitepress]
    runs-on: ubuntu-24.04
    steps:
      - *checkout
      - run: npm audit --package-lock-only
        working-directory: ${{ matrix.folder }}

  tier-3:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run test:all -- --shard=1/6
          - npm run test:all -- --shard=2/6
          - npm run test:all -- --shard=3/6
          - npm run test:all -- --shard=4/6
          - npm run test:all -- --shard=5/6
          - npm run test:all -- --shard=6/6
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container: *container
    steps:
      - *checkout
      - *trust-checkout
      - *micromamba
      # It builds stripe-mock.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      # The image lacks systemd-analyze, and its Python can't make the virtual environment of examples/python.
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends systemd python3-venv
      - run: ${{ matrix.command }}
