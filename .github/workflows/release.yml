# Publishes a tag as a release with the built site and the npm package, so that neither hosting nor embedding needs Rust.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}

jobs:
  version:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Compare the tag with package.json
        run: |
          version=$(node --print "require('./package.json').version")
          if [ "$TAG" != "v$version" ]; then
            echo "::error::The tag is $TAG, but package.json has the version $version."
            exit 1
          fi
        env:
          TAG: ${{ github.ref_name }}

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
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
          overwrite: true

  # Only this job, which runs none of the dependencies' code, may write to the repository.
  publish:
    needs: [version, test, build]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      # An immutable release accepts files only while it is a draft. A re-run continues with the draft that it finds.
      - name: Attach the files to a draft, and publish it
        run: |
          is_draft=$(gh release list --limit 1000 --json tagName,isDraft --jq '.[] | select(.tagName == env.TAG) | .isDraft')
          if [ "$is_draft" = false ]; then
            if gh release download "$TAG" --pattern SHA256SUMS --output -; then exit 0; fi
            echo "::error::$TAG is already published, but its SHA256SUMS cannot be downloaded. Only this workflow may publish a release."
            exit 1
          fi
          if [ -z "$is_draft" ]; then gh release create "$TAG" --draft --verify-tag --title "$TAG" --generate-notes; fi
          gh release upload "$TAG" release/* --clobber
          gh release edit "$TAG" --draft=false
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.ref_name }}
