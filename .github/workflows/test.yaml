# Pull requests and main: the tests of .ci/run, in parallel jobs.
# Every night, or by hand: each suite, the default images on kind, and Pulumi's newest SDK.
name: Test
on:
  pull_request:
  # pulumi.yaml calls it for each push to main, before it deploys.
  workflow_call:
  workflow_dispatch:
  schedule:
    - cron: "17 18 * * *"
permissions:
  contents: read
concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  STRIMZI: https://github.com/strimzi/strimzi-kafka-operator/releases/download/1.0.1

jobs:
  # The arguments of each `npm test`.
  runs:
    runs-on: ubuntu-latest
    outputs:
      words: ${{ steps.suites.outputs.words || '["", "lint unit-slow linters", "integration", "e2e core", "e2e production-gate"]' }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
      - id: suites
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: node --print '"words=" + JSON.stringify(require("./tests/suites.ts").runnableSuites().map(({ name }) => "e2e " + name))' >> "$GITHUB_OUTPUT"

  test:
    needs: runs
    strategy:
      fail-fast: false
      matrix:
        words: ${{ fromJSON(needs.runs.outputs.words) }}
    # The embedded cluster runs on Debian, as root, with cgroup v2 of its own.
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged --cgroupns=host
    timeout-minutes: 90
    env:
      # The jobs build different things, and only the first one can save a key. The nightly suites use the keys of the two
      # end-to-end jobs, because forty caches would not fit into a repository's quota.
      BUILDS: ${{ startsWith(matrix.words, 'e2e production') && 'production' || startsWith(matrix.words, 'e2e') && 'local' || matrix.words || 'quick' }}
    steps:
      # What docs/quickstart.md requires.
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl git python3-pip
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          # The test of upgrades begins with a release.
          fetch-depth: 0
      # The checkout belongs to the runner's user, and the tests call git as root.
      - run: git config --system --add safe.directory '*'
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          cache: npm
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version-file: tools/local/go/cloudnative-pg/go.mod
          cache: false
      # What the launcher built or downloaded, and Go's modules: without them, a first start builds for many minutes.
      - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
        with:
          path: |
            ~/.cache/bana-data-layer
            ~/go/pkg/mod
          key: start-${{ env.BUILDS }}-${{ hashFiles('tools/local/**', 'tools/launcher/go/**', 'package-lock.json') }}
          restore-keys: start-${{ env.BUILDS }}-
      - run: npm test -- ${{ matrix.words }}
        env:
          # The definitions for Strimzi's objects.
          BANA_CRDS: ${{ env.STRIMZI }}/strimzi-crds-1.0.1.yaml
      - if: failure()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: logs-${{ strategy.job-index }}
          path: .state/**/*.log
          include-hidden-files: true

  # The layer and the pack use internals of the SDK, and a program that imports them may have any later version of it.
  newest-sdk:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm install --no-save @pulumi/pulumi@latest
      - run: node --print 'require("./node_modules/@pulumi/pulumi/package.json").version'
      # `npm test` would install the pinned version again.
      - run: npx jest tests/integration/workarounds tests/unit/program/installed tests/unit/program/startup tests/unit/launcher/render
      - if: ${{ !cancelled() }}
        run: npx jest --config policies/jest.config.mjs policies/tests/server

  kind:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stack: [local, local-production]
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
      # The runner's image has kind and kubectl.
      - run: kind create cluster --config .github/kind.yaml --wait 5m
      - if: matrix.stack == 'local-production'
        name: Kafka on Strimzi, and no backups, since kind has no object store
        run: |
          curl -fsSL "$STRIMZI/strimzi-cluster-operator-1.0.1.yaml" --output strimzi.yaml
          config() { npm run pulumi -- --context kind-kind --stack local-production config "$@"; }
          config rm objectStore
          config set-all --path --plaintext postgresql.backup.enabled=false --plaintext postgresql.spread=required \
            --plaintext kafka.implementation=strimzi --plaintext operators.strimzi.mode=install \
            --plaintext "operators.strimzi.sha256=$(sha256sum strimzi.yaml | cut -d ' ' -f 1)"
      - run: npm test -- e2e --context kind-kind --stack ${{ matrix.stack }}
