#!/usr/bin/env bash
# Builds nines and simulates a topology: ./scripts/run.sh [FILE] [OPTION…]
# With --gui first it builds and opens the front end: ./scripts/run.sh --gui [FILE]
# Installs packages only if the system, or the active conda environment, lacks a dependency.
where=$PWD
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/common.sh"
program=studies/nines sections=(run) options=()
if [ "${1:-}" = --gui ]; then
  shift
  program=gui/nines-gui sections=(run gui) options=(-DNINES_GUI=ON)
fi

forget_stale_build
if [ ! -f build/run/build.ninja ] || [ ! -f "build/run/$program" ]; then
  if ! configure_shared "${options[@]}"; then
    command -v apt-get >/dev/null || give_up "$errors"
    need "${sections[@]}"
    configure_shared "${options[@]}" || give_up "$errors"
  fi
  echo "Building ${program#*/}, once: a few minutes" >&2
fi
build run "${program#*/}"
here=$PWD
if [ "$program" = gui/nines-gui ]; then
  cd "$where"
  exec "$here/build/run/$program" "$@"
fi
cd "$where"
case "${1:-}" in
  "" | -*) set -- web-shop "$@" ;;
esac
exec "$here/build/run/studies/nines" run "$@"
