#!/usr/bin/env bash
# Takes the pictures of the manual from the real programs. The GUI: English light, Korean dark.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
cmake --build build/release --target nines nines_screenshots
all=$(mktemp -d)
trap 'rm -r "$all"' EXIT
build/release/tests/nines_screenshots "$all" en-light-1366-100 ko-dark-1366-100
for screen in start design live company replication results shares comparison plan studies review break-it lesson exercise; do
  cp "$all/$screen-en-light-1366-100.png" "docs/pictures/gui/$screen-en.png"
  cp "$all/$screen-ko-dark-1366-100.png" "docs/pictures/gui/$screen-ko.png"
done
mkdir "$all/frames"
build/release/tests/nines_screenshots "$all/frames" animation
convert "$all"/frames/00{05,20,45,70}.png -append +dither -colors 96 -unique-colors "$all/palette.png"
convert -delay 13 "$all"/frames/*.png +dither -remap "$all/palette.png" -layers optimize docs/pictures/break-it.gif
build/release/studies/nines spof two-racks-shared-power --svg docs/pictures/spof.svg
build/release/studies/nines plan extend-cluster --report "$all/purchase.html" -o "$all/chosen.yaml"
browser=(chromium --headless --hide-scrollbars --disable-background-networking --user-data-dir="$all/browser")
if [ "$(id -u)" -eq 0 ]; then browser+=(--no-sandbox); fi
"${browser[@]}" --window-size=900,802 --screenshot=docs/pictures/purchase.png "$all/purchase.html"
