# A tag such as v2.1.0 publishes the tarballs. Started by hand, this builds and tries them, and publishes nothing.
name: release
on:
  push:
    tags: ["v[0-9]*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # A tarball needs the glibc of the system that built it, and the kit needs 2.34, which this image has.
    container: swift:6.3.1-rhel-ubi9
    timeout-minutes: 60
    steps:
      - run: dnf install --assumeyes binutils diffutils findutils git gzip make tar
      - uses: actions/checkout@v5
      - name: Let git read the checkout, which another user owns
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: make dist
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.runner }}
          path: .build/dist/*.tar.gz
          include-hidden-files: true
          if-no-files-found: error

  try:
    needs: build
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # The same system, without Swift.
    container: redhat/ubi9
    timeout-minutes: 20
    steps:
      - run: dnf install --assumeyes findutils golang gzip tar
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v6
        with:
          name: ${{ matrix.runner }}
          path: dist
      - run: .ci/try-tarball dist/*.tar.gz

  publish:
    needs: try
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v6
        with:
          path: dist
          merge-multiple: true
      # GitHub's runners come with gh.
      - run: .ci/publish "$GITHUB_REF_NAME" dist
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
