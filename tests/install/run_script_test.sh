#!/usr/bin/env bash
# run.sh installs packages only where it must, and names conda where it cannot: run_script_test.sh
# SOURCE. CMake and the package manager are stubs.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r "$1/scripts" "$work"
cd "$work"
mkdir -p bin build/run/studies
for tool in awk bash cat cp dirname env grep ln mkdir mktemp nproc readlink rm sed sleep tail; do
  ln -s "$(command -v $tool)" bin
done
stub() { printf '#!/bin/sh\n%s\n' "$2" >"$1"; chmod +x "$1"; }

# expect EXIT-CODE WORDS [OPTION]
expect() {
  local status=0
  PATH=$work/bin scripts/run.sh "${@:3}" checkout >log 2>&1 || status=$?
  if [ $status -ne "$1" ] || ! grep -qF "$2" log; then
    echo "expected exit code $1 and '$2', got $status: $(cat log)"
    exit 1
  fi
}

stub build/run/studies/nines 'echo "nines $*"'
stub bin/cmake 'test -f installed || { echo "no fmt" >&2; exit 1; }'
expect 4 'no fmt'
expect 4 'environment.yml'

stub bin/apt-get ': >installed'
stub bin/dpkg-query ''
stub bin/id 'echo 1000'
expect 4 'no sudo'
expect 4 'environment.yml'

stub bin/id 'echo 0'
expect 0 'Installing'

stub bin/apt-get 'exit 100'
expect 0 'nines run checkout'

# The GUI joins the same build. If it cannot, that build stays as it was.
touch build/run/build.ninja
echo before >build/run/CMakeCache.txt
stub bin/cmake 'case "$*" in *GUI=ON*) echo changed >build/run/CMakeCache.txt; exit 1 ;; esac'
expect 4 'Installing' --gui
grep -qx before build/run/CMakeCache.txt
expect 0 'nines run checkout'

mkdir build/run/gui
stub build/run/gui/nines-gui 'echo "nines-gui $*"'
expect 0 'nines-gui checkout' --gui

# Links lead to the same build. Another compiler, or another folder, starts it anew.
stub bin/cmake ': >build/run/build.ninja'
ln -s . alias
ln -s alias/scripts/run.sh link
PATH=$work/bin ./link checkout >log 2>&1
test "$(cat log)" = 'nines run checkout'
CXX=other expect 0 anew
CXX=other expect 0 'nines run checkout'
test "$(cat log)" = 'nines run checkout'
mkdir 'new place'
mv scripts build 'new place'
cd 'new place'
expect 0 anew
if scripts/test.sh 2>log; then exit 1; fi
grep -q 'without spaces' log
