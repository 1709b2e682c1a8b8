# ./verify installs what each suite needs. corelink-host/src/test/suites.txt describes the suites.
name: Verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - run: ./verify

  list:
    runs-on: ubuntu-24.04
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: echo "suites=$(jq -cRn '[inputs | scan("^\\[([a-z]+)\\]")[]] - ["quick"]' corelink-host/src/test/suites.txt)" >>"$GITHUB_OUTPUT"

  suite:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    # The suites install Debian's packages, and create namespaces, mounts and cgroups.
    container:
      image: debian:12
      # Without --init, nothing collects orphaned processes, and tests would wait for them forever. In the host's cgroup namespace,
      # CoreLink would attribute the tests' processes to this container.
      options: --privileged --cgroupns=private --init
    steps:
      # A cgroup can only pass its controllers on while it has no processes.
      - name: Give the test hosts all cgroup controllers
        run: |
          cd /sys/fs/cgroup
          mkdir job
          while read -r pid <cgroup.procs; do echo "$pid" >job/cgroup.procs; done
          sed -E 's/[a-z_]+/+&/g' cgroup.controllers >cgroup.subtree_control
      - run: apt-get update && apt-get install -y git ca-certificates curl bzip2
      - uses: actions/checkout@v4
        with:
          # Some tests build an earlier release.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ./verify --suite ${{ matrix.suite }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-${{ matrix.suite }}
          path: |
            target/logs
            */target/screenshots
