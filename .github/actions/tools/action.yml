name: tools
description: Installs GCC 16, CMake 4.4 and Node.js 26 in a Debian container.

runs:
  using: composite
  steps:
    - run: apt-get -q update && apt-get -q -y --no-install-recommends install ca-certificates
      shell: bash
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
        micromamba-binary-path: /usr/local/bin/micromamba
    - run: installer/install-tools
      shell: bash
