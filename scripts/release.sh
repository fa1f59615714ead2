#!/usr/bin/env bash
# Builds a release into build/dist, with checksums: ./scripts/release.sh [portable|wheel|debian]
#   portable  two archives, without and with the GUI, and the wheel, for any x86-64 Linux;
#             needs micromamba, mamba or conda
#   wheel     only the wheel
#   debian    packages for the Debian release of this machine
# Without an argument it builds all. NINES_WHEEL_PYTHON sets the wheel's Python version.
# shellcheck source=scripts/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
version=$(sed -nE 's/^project\(nines VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)
dist=$PWD/build/dist toolchain=$PWD/build/toolchain portable=$PWD/build/portable
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

install_toolchain() {
  conda=$(command -v micromamba || command -v mamba || command -v conda) || {
    echo "The archives and the wheel need micromamba, mamba or conda on the PATH." >&2
    exit 4
  }
  local action=create
  if [ -d "$toolchain/conda-meta" ]; then action=install; fi
  quietly "installing the toolchain" "$conda" $action -y -p "$toolchain" --override-channels \
    -c conda-forge --file scripts/release_packages.txt "python=${NINES_WHEEL_PYTHON:-3.13}"
}

# in_toolchain WORDS COMMAND…: without conda's flags, which would write its folder into the program.
in_toolchain() {
  quietly "$1" "$conda" run -p "$toolchain" env -u CXXFLAGS -u CPPFLAGS -u LDFLAGS "${@:2}"
}

make_wheel() {
  in_toolchain "building the wheel" pip wheel . -v --no-deps --no-build-isolation -w "$staging" \
    -C build-dir="$portable" -C cmake.define.NINES_PORTABLE=ON \
    -C cmake.define.NINES_GUI=ON -C cmake.define.NINES_WERROR=ON \
    -C cmake.define.Iconv_IS_BUILT_IN=OFF # the toolchain's iconv.h hides that of glibc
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
  install_toolchain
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

mkdir -p "$dist"
case "$*" in
  portable) prepare_portable; make_wheel; make_archives ;;
  wheel) prepare_portable; make_wheel ;;
  debian) make_debian ;;
  "") prepare_portable; make_wheel; make_archives; make_debian ;;
  *) echo "usage: scripts/release.sh [portable|wheel|debian]" >&2; exit 2 ;;
esac
cd "$dist"
sha256sum -- *nines*"$version"* | tee SHA256SUMS
