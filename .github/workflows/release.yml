name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  QS_WEB_URL: https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}/

jobs:
  bundle:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: installer/bootstrap bundle
      - run: installer/bootstrap wheel
      - uses: actions/upload-artifact@v4
        with:
          name: bundle
          path: |
            build/quorumscope-*.tar.gz
            build/quorumscope-*.whl
          if-no-files-found: error

  package:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/tools
      - run: installer/bootstrap package
      - run: installer/bootstrap jar
      - uses: actions/upload-artifact@v4
        with:
          name: package
          path: |
            build/quorumscope_*.deb
            build/quorumscope-junit-*.jar
          if-no-files-found: error

  site:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: pipx install --force "cmake==4.4.*"
      - run: installer/bootstrap web
        env:
          QS_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/tree/${{ github.sha }}
      - run: tar czf "quorumscope-${GITHUB_REF_NAME#v}-site.tar.gz" -C build site
      - uses: actions/upload-artifact@v4
        with:
          name: site
          path: quorumscope-*-site.tar.gz
          if-no-files-found: error

  # The release is a draft. Publish it after `installer/bootstrap test --release` has passed.
  draft:
    needs: [bundle, package, site]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: |
          sha256sum quorumscope* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --generate-notes quorumscope* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
