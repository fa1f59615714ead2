#!/usr/bin/env bash
# Installs what nines needs, builds it, and simulates a topology: ./scripts/run.sh [FILE] [OPTION…]
# With --gui first it builds and opens the front end: ./scripts/run.sh --gui [FILE]
where=$PWD
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
directory=run target=nines gui=OFF processor_s=530
if [ "${1:-}" = --gui ]; then
  shift
  directory=gui target=nines-gui gui=ON processor_s=590
  need run gui
else
  need run
fi
if [ ! -f "build/$directory/.ninja_log" ]; then
  # The largest step of the build is not divided among cores.
  wall_s=$((processor_s / $(nproc)))
  echo "Building $target, once: about $((wall_s < 90 ? 90 : wall_s)) seconds" >&2
fi
build "$directory" "$target" -DCMAKE_BUILD_TYPE=Release -DNINES_TESTS=OFF -DNINES_BENCHMARKS=OFF \
  -DNINES_GUI=$gui
here=$PWD
cd "$where"
if [ $gui = ON ]; then exec "$here/build/gui/gui/nines-gui" "$@"; fi
case "${1:-}" in
  "" | -*) set -- web-shop "$@" ;;
esac
exec "$here/build/run/studies/nines" run "$@"
