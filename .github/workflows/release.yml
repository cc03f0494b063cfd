# Attaches the built site and the npm package to a release, so that neither hosting nor embedding needs Rust.
name: release

on:
  release:
    types: [published]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The API check compares with the last release.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - run: cargo install --locked --debug cargo-semver-checks --version '~0.51'
      - run: npm run test:full

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npm run build
      - name: Pack the site and the package
        run: |
          mkdir release
          tar --create --gzip --file release/raft-playground-site.tar.gz --transform 's,^dist,raft-playground-site,' dist
          npm pack --pack-destination release
          cd release
          sha256sum -- *gz > SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: release
          if-no-files-found: error

  # Only this job, which runs none of the dependencies' code, may write to the repository.
  attach:
    needs: [test, build]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - run: gh release upload "$TAG" release/* --clobber
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.event.release.tag_name }}
