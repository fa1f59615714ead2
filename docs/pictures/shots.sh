#!/usr/bin/env bash
# Takes the pictures under docs/pictures/gui from the real program: English light, Korean dark.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
cmake --build build/release --target nines_screenshots
all=$(mktemp -d)
trap 'rm -r "$all"' EXIT
build/release/tests/nines_screenshots "$all" en-light-1366-100 ko-dark-1366-100
for screen in start design replication results shares comparison plan studies review playback lesson exercise; do
  cp "$all/$screen-en-light-1366-100.png" "docs/pictures/gui/$screen-en.png"
  cp "$all/$screen-ko-dark-1366-100.png" "docs/pictures/gui/$screen-ko.png"
done
