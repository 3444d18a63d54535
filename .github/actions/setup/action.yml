# Installs what the tests need on Ubuntu's runner, which already has Chrome, Firefox and rustup.
name: Set up
description: Installs the tools of the tests, and restores the compiled dependencies

inputs:
  cache-key:
    description: Jobs that build the same profiles share a key
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 22
    - uses: actions/setup-go@v6
      with:
        go-version: "1.24"
        cache: false
    - uses: actions/setup-python@v6
      with:
        python-version-file: tests/cpython/version.txt
    - name: Install WebKit and the fonts of the tests
      shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb fonts-dejavu-core fonts-liberation
        # WebKit's sandbox needs user namespaces.
        sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: rustup toolchain install --no-self-update
      shell: bash
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.cache-key }}
