# Pull request: renders and previews every stack, with the policy pack as mandatory, and posts the preview as a comment.
# Push to main: runs the tests, then updates the same stacks, production last, each after its environment's approval.
# Every night, or by hand: detects drift, that is changes to the clusters outside Pulumi.
#
# docs/ci.md has the environments that each stack needs, and their secrets.
name: Pulumi
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
  schedule:
    - cron: "17 2 * * *"
permissions:
  contents: read

jobs:
  # Every stack that has a configuration file, except those of the embedded cluster.
  stacks:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
      before-production: ${{ steps.list.outputs.before-production }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - id: list
        run: |
          names=$(.github/stacks.sh)
          echo "names=$names" >> "$GITHUB_OUTPUT"
          echo "before-production=$(echo "$names" | jq --compact-output '. - ["production"]')" >> "$GITHUB_OUTPUT"

  # It needs no credentials, so it also checks pull requests from forks.
  render:
    if: github.event_name == 'pull_request'
    needs: stacks
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(needs.stacks.outputs.names) }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm run render -- --stack "$STACK" --out reports/rendered
        env:
          STACK: ${{ matrix.stack }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: rendered-${{ matrix.stack }}
          path: reports/rendered

  preview:
    # Pull requests from forks get no secrets.
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository
    needs: stacks
    runs-on: ubuntu-latest
    environment: preview-${{ matrix.stack }}
    permissions:
      contents: read
      pull-requests: write
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(needs.stacks.outputs.names) }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: tools/ci/stack.sh preview "$STACK"
        env: &stack
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          STACK: ${{ matrix.stack }}
      - name: Show the preview in the pull request
        if: ${{ !cancelled() && hashFiles('reports/preview.txt') != '' }}
        env:
          GH_TOKEN: ${{ github.token }}
          ISSUES: repos/${{ github.repository }}/issues
          REQUEST: ${{ github.event.pull_request.number }}
          TITLE: "Preview of stack ${{ matrix.stack }}:"
        run: tools/ci/github-comment.sh

  test:
    if: github.event_name == 'push'
    uses: ./.github/workflows/test.yaml

  up:
    if: needs.stacks.outputs.before-production != '[]'
    needs: [stacks, test]
    runs-on: ubuntu-latest
    environment: ${{ matrix.stack }}
    # One update of a stack at a time; a running update is never cancelled.
    concurrency: &one-update
      group: up-${{ matrix.stack }}
      cancel-in-progress: false
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(needs.stacks.outputs.before-production) }}
    steps: &update
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          # stack.sh needs the history to refuse a repeated old run, and cannot fetch it without credentials.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: tools/ci/stack.sh up "$STACK"
        env: *stack

  up-production:
    # `up` is skipped if production is the only stack.
    if: >-
      !cancelled() && needs.test.result == 'success' && contains(needs.stacks.outputs.names, '"production"') &&
      (needs.up.result == 'success' || needs.stacks.outputs.before-production == '[]')
    needs: [stacks, test, up]
    runs-on: ubuntu-latest
    environment: ${{ matrix.stack }}
    concurrency: *one-update
    strategy:
      matrix:
        stack: [production]
    steps: *update

  drift:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: stacks
    runs-on: ubuntu-latest
    # A refresh reads Secrets, which the previews of pull requests must not.
    environment: drift-${{ matrix.stack }}
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(needs.stacks.outputs.names) }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: tools/ci/stack.sh drift "$STACK"
        env: *stack
