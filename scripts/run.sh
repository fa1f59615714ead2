#!/usr/bin/env bash
# Builds nines and simulates a topology: ./scripts/run.sh [FILE] [OPTION…]
# With --gui first it builds and opens the front end: ./scripts/run.sh --gui [FILE]
# Installs packages only if the system, or the active conda environment, lacks a dependency.
where=$PWD
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
directory=run target=nines gui=OFF sections=(run) processor_min=17
if [ "${1:-}" = --gui ]; then
  shift
  directory=gui target=nines-gui gui=ON sections=(run gui) processor_min=21
fi

# Leaves no cache after a failure, because the next try may have another compiler.
configure() {
  errors=$(cmake -B "build/$directory" -G Ninja -DCMAKE_BUILD_TYPE=Release -DNINES_TESTS=OFF \
    -DNINES_BENCHMARKS=OFF -DNINES_GUI=$gui 2>&1 >/dev/null) && return
  rm -rf "build/$directory/CMakeCache.txt" "build/$directory/CMakeFiles"
  return 1
}

if [ ! -f "build/$directory/build.ninja" ]; then
  if ! configure; then
    command -v apt-get >/dev/null || give_up "$errors"
    need "${sections[@]}"
    configure || give_up "$errors"
  fi
  echo "Building $target, once: about $(((processor_min - 1) / $(nproc) + 1)) min" >&2
fi
build "$directory" "$target"
here=$PWD
cd "$where"
if [ $gui = ON ]; then exec "$here/build/gui/gui/nines-gui" "$@"; fi
case "${1:-}" in
  "" | -*) set -- web-shop "$@" ;;
esac
exec "$here/build/run/studies/nines" run "$@"
