# For a tag such as v1.2.3: builds the archives and the wheel, and attaches them to that release.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
permissions:
  contents: write
jobs:
  portable:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - name: Check that the tag names this version
        run: grep -F "project(nines VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - name: Build
        run: PATH="$PATH:$CONDA/bin" scripts/release.sh portable
      - name: Attach the files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --title "nines ${GITHUB_REF_NAME#v}" --notes ""
          gh release upload "$GITHUB_REF_NAME" build/dist/* --clobber
