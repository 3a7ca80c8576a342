name: ccache
description: Restores the compiler cache of the most recent run, and saves it when the job succeeds.

inputs:
  name:
    description: Jobs with the same name share a cache.
    required: true

runs:
  using: composite
  steps:
    - run: |
        echo "CCACHE_DIR=$PWD/build/ccache" >> "$GITHUB_ENV"
        echo "CCACHE_MAXSIZE=1G" >> "$GITHUB_ENV"
        # The compiler is installed again in each job, so its modification time does not identify it.
        echo "CCACHE_COMPILERCHECK=%compiler% --version" >> "$GITHUB_ENV"
      shell: bash
    - uses: actions/cache@v4
      with:
        path: build/ccache
        key: ccache-${{ inputs.name }}-${{ github.sha }}
        restore-keys: ccache-${{ inputs.name }}-
