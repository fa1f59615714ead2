#!/usr/bin/env bash
# Builds a release into build/dist, with checksums: ./scripts/release.sh [PART…]
#   portable  two archives, without and with the GUI, and the wheel, for any x86-64 Linux
#   wheel     only the wheel
#   debian    packages for the Debian release of this machine
#   windows   an archive with the command line and the GUI; needs Debian 12 on x86-64
#   arm       a Debian package of the command line for 64-bit Arm; likewise
# All but `debian` need micromamba, mamba or conda.
# Without an argument it builds all. NINES_WHEEL_PYTHON sets the wheel's Python version.
# shellcheck source=scripts/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
version=$(sed -nE 's/^project\(nines VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)
dist=$PWD/build/dist toolchain=$PWD/build/toolchain portable=$PWD/build/portable
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

# in_toolchain WORDS COMMAND…: without conda's flags, which would write its folder into the program.
in_toolchain() {
  quietly "$1" "$conda" run -p "$toolchain" env -u CXXFLAGS -u CPPFLAGS -u LDFLAGS "${@:2}"
}

make_wheel() {
  in_toolchain "building the wheel" pip wheel . -v --no-deps --no-build-isolation -w "$staging" \
    -C build-dir="$portable" -C cmake.define.NINES_PORTABLE=ON \
    -C cmake.define.NINES_GUI=ON -C cmake.define.NINES_WERROR=ON
  in_toolchain "adding libraries to the wheel" LD_LIBRARY_PATH="$toolchain/lib" \
    auditwheel repair --plat manylinux_2_28_x86_64 --only-plat -w "$dist" "$staging"/*.whl
}

# pack FOLDER
pack() {
  local name=${1##*/}
  tar -czf "$dist/$name.tar.gz" -C "$staging" --owner=0 --group=0 --mode=a+rX --sort=name "$name"
}

# Continues the wheel's build, so that nines is compiled once.
make_archives() {
  local root=$staging/nines-$version-linux-x86_64 gui_root=$staging/nines-gui-$version-linux-x86_64
  in_toolchain "building the program" cmake --build "$portable" --target nines_generated_files
  in_toolchain "installing" cmake --install "$portable" --prefix "$root" --component nines --strip
  "$toolchain/bin/patchelf" --force-rpath --set-rpath "\$ORIGIN/../lib/nines" "$root/bin/nines"
  mkdir -p "$root/lib/nines"
  for library in $(ldd "$portable/studies/nines" | grep -F "$toolchain" | awk '{print $1}'); do
    cp -L "$toolchain/lib/$library" "$root/lib/nines"
  done
  cp -r README.md CHANGELOG.md LICENSE docs "$portable/THIRD-PARTY-LICENSES" "$root"
  pack "$root"

  mv "$root" "$gui_root"
  in_toolchain "building the GUI" cmake --build "$portable" --target nines-gui
  in_toolchain "installing" cmake --install "$portable" --prefix "$gui_root" --component gui --strip
  quietly "adding Qt" "$toolchain/bin/python" -B scripts/bundle_gui.py "$gui_root"
  pack "$gui_root"
}

prepare_portable() {
  conda_install "$toolchain" --file scripts/release_packages.txt "python=${NINES_WHEEL_PYTHON:-3.13}"
  mkdir -p "$portable"
  "$toolchain/bin/python" scripts/third_party_licences.py |
    tee "$portable/THIRD-PARTY-LICENSES" >"$dist/THIRD-PARTY-LICENSES"
}

make_debian() {
  need run gui python release
  build debian all --preset release -DNINES_TESTS=OFF -DNINES_BENCHMARKS=OFF
  quietly "packing" cpack --config build/debian/CPackConfig.cmake -B "$staging"
  mv "$staging"/*.deb "$dist"
}

# cross_build SYSTEM TARGETS CMAKE-ARGUMENT…: in build/SYSTEM.
cross_build() {
  scripts/cross/dependencies.sh "$1"
  build "$1" "$2" --toolchain "$PWD/scripts/cross/$1.cmake" -DNINES_PORTABLE=ON -DNINES_WERROR=ON \
    -DNINES_PYTHON=OFF -DNINES_BENCHMARKS=OFF "${@:3}"
}

make_windows() {
  local root=$staging/nines-$version-windows-x86_64
  export WINEPREFIX=$PWD/build/cross/wine WINEDEBUG=-all
  cross_build windows "nines nines-gui" -DNINES_MPI=OFF
  mkdir -p "$root/nines_data/translations"
  install -s --strip-program=build/cross/toolchain/bin/x86_64-w64-mingw32-strip \
    build/windows/{studies/nines,gui/nines-gui}.exe "$root"
  cp -r --parents topologies/library studies/{library,lessons} "$root/nines_data"
  cp build/windows/studies/topology.schema.json "$root/nines_data/topologies"
  cp build/windows/studies/study.schema.json "$root/nines_data/studies"
  cp /usr/share/qt6/translations/qtbase_ko.qm "$root/nines_data/translations"
  printf '[Paths]\nPrefix = nines_data\n' >"$root/qt.conf"
  cp -r README.md CHANGELOG.md LICENSE docs "$root"
  cp -r build/cross/Windows/licences "$root/THIRD-PARTY-LICENSES"
  rm -f "$dist/${root##*/}.zip"
  (cd "$staging" && zip -qr "$dist/${root##*/}.zip" "${root##*/}")
}

make_arm() {
  cross_build arm nines_generated_files -DNINES_GUI=OFF
  quietly "packing" cpack --config build/arm/CPackConfig.cmake -B "$staging"
  mv "$staging"/*.deb "$dist"
}

mkdir -p "$dist"
[ $# -gt 0 ] || set -- portable debian windows arm
for part; do
  case $part in
    portable) prepare_portable; make_wheel; make_archives ;;
    wheel) prepare_portable; make_wheel ;;
    debian | windows | arm) "make_$part" ;;
    *) echo "usage: scripts/release.sh [portable|wheel|debian|windows|arm]…" >&2; exit 2 ;;
  esac
done
cd "$dist"
sha256sum -- *nines*"$version"* | tee SHA256SUMS
