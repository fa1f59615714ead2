#!/usr/bin/env bash
# Renders gui/icons/*.svg as the PNG files that the GUI embeds, because it cannot read SVG. Run it
# after changing an icon. It needs rsvg-convert, which is in Debian's package librsvg2-bin.
set -euo pipefail
cd "$(dirname "$0")/../gui/icons"
for icon in *.svg; do
  rsvg-convert --width 128 --height 128 --output "${icon%.svg}.png" "$icon"
done
