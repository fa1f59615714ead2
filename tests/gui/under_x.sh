#!/usr/bin/env bash
# Runs a program of Qt under an X server of its own, once the window manager is there, which
# shortcuts need: under_x.sh PROGRAM [ARGUMENT…]
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
# shellcheck disable=SC2016
QT_QPA_PLATFORM=xcb xvfb-run -a -s '-screen 0 1600x1000x24' bash -c '
  openbox --startup "touch $0" >/dev/null 2>&1 &
  for _ in {1..300}; do
    if [ -e "$0" ]; then exec "$@"; fi
    sleep 0.1
  done
  echo "under_x.sh: openbox has not started" >&2
  exit 1' "$folder/ready" "$@"
