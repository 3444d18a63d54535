# Publishes a release for a tag with "v" and the version. Every archive holds the site that passed the tests, and is tried on its
# own system first. Started from the Actions tab, it is a trial: it keeps the archives as artifacts, and publishes nothing.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: ./dev gate version

  test:
    needs: version
    uses: ./.github/workflows/test.yml
    with:
      all: true
      site: true

  archive:
    needs: test
    strategy:
      fail-fast: false
      matrix:
        include:
          # A program from an old Linux also runs on newer ones. This image is Ubuntu 22.04, like Gradescope's.
          - { system: ubuntu-24.04, image: "buildpack-deps:jammy" }
          - { system: ubuntu-24.04-arm, image: "buildpack-deps:jammy" }
          - { system: macos-latest }
          # GitHub ends this runner in August 2027.
          - { system: macos-15-intel }
          - { system: windows-latest }
    runs-on: ${{ matrix.system }}
    container: ${{ matrix.image }}
    timeout-minutes: 60
    steps:
      - name: Install rustup in the container
        if: matrix.image
        run: |
          curl --fail --silent --show-error --proto '=https' https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          echo "$HOME/.cargo/bin" >>"$GITHUB_PATH"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: site
          path: dist
      - run: ./dev gate archive
      - uses: actions/upload-artifact@v6
        with:
          name: archive-${{ matrix.system }}
          path: target/release-archives
          if-no-files-found: error

  publish:
    needs: [test, archive]
    # One system that fails doesn't hold back the others. Run its job again, and this one adds its archive.
    if: ${{ !cancelled() && needs.test.result == 'success' && github.event_name == 'push' }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: archive-*
          path: downloads
      - name: Publish the archives with their checksums
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir release
          # Any system may be missing, and a single artifact gets no folder of its own. Each one has the same zip file of the site.
          find downloads -name 'netsplit-*' -type f -exec cp {} release \;
          (cd release && sha256sum netsplit-* >SHA256SUMS)
          awk -v version="${GITHUB_REF_NAME#v}" '/^## / { is_wanted = $2 == version; next } is_wanted' CHANGELOG.md >notes.md
          gh release upload "$GITHUB_REF_NAME" --clobber release/* ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --title "Netsplit ${GITHUB_REF_NAME#v}" --notes-file notes.md release/*
