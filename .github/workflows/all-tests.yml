# Runs both tiers in shards, and merges their records. .ci/README.md describes the record.
name: all-tests
on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 355
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    container:
      image: debian:12
      options: --privileged --init  # the tests create namespaces, mounts and containers
    steps:
      - run: |
          apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git python3
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0  # the linters compare with an earlier commit
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/toolchain /opt/toolchain >> "$GITHUB_PATH"
      - run: ./kubeproof test --all --shard ${{ matrix.shard }}/${{ strategy.job-total }} --budget 4h --record build/${{ matrix.shard }}.tsv
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: build/${{ matrix.shard }}.tsv
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.shard }}
          path: build/release/Testing/cases
  record:
    needs: shard
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          merge-multiple: true
          path: build/shards
      - uses: actions/setup-python@v6  # the imports of the scripts are parsed
        with:
          python-version-file: .python-version
      - run: ./kubeproof test --all --status --merge build/shards/*.tsv
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: record
          path: .ci/cases/record.tsv
          include-hidden-files: true
