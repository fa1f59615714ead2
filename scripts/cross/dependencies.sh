#!/usr/bin/env bash
# Provides a cross compiler from conda-forge, and static libraries built from Debian 12's sources:
#   ./scripts/cross/dependencies.sh windows|arm
# They are kept in build/cross, so only the first run takes long. Delete that folder to update them.
# shellcheck source=scripts/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/../common.sh"
cross=$PWD/build/cross
case "$*" in
  windows) root=$cross/Windows compiler=gxx_impl_win-64 triple=x86_64-w64-mingw32 ;;
  arm) root=$cross/Linux compiler=gxx_impl_linux-aarch64 triple=aarch64-conda-linux-gnu ;;
  *) echo "usage: scripts/cross/dependencies.sh windows|arm" >&2; exit 2 ;;
esac
toolchain_file=$PWD/scripts/cross/$1.cmake tools=$cross/toolchain/bin/$triple
sources=$cross/sources work=$root/work

# apt_for_sources ARGUMENT…: apt-get with a list of its own, so that the machine's stays as it is.
apt_for_sources() {
  apt-get -o Dir::Etc::SourceList="$sources/sources.list" -o Dir::Etc::SourceParts=- \
    -o Dir::State::Lists="$sources/lists" -o Dir::Cache="$sources/cache" "$@"
}

# unpack PACKAGE: Debian's source package, with its patches, as $sources/PACKAGE.
unpack() (
  cd "$sources"
  [ ! -d "$1" ] || return 0
  apt_for_sources update
  apt_for_sources source --download-only "$1"
  dpkg-source --extract "$1"_*.dsc "$1.partial"
  mv "$1.partial" "$1"
)

# with_cmake PACKAGE CMAKE-ARGUMENT…
with_cmake() {
  cmake -S "$sources/$1" -B "$work" -G Ninja --toolchain "$toolchain_file" --install-prefix "$root/usr" \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_LIBDIR=lib -DBUILD_SHARED_LIBS=OFF -DBUILD_TESTING=OFF \
    -DCMAKE_POLICY_VERSION_MINIMUM=3.5 "${@:2}" &&
    cmake --build "$work" --target install
}

# SLEEF generates some of its source with programs that must run on this machine.
build_sleef() {
  local options=(-DBUILD_DFT=OFF -DBUILD_TESTS=OFF -DBUILD_GNUABI_LIBS=OFF -DDISABLE_SVE=ON
    -DDISABLE_OPENMP=ON -DCMAKE_POLICY_VERSION_MINIMUM=3.5)
  # Version 3.5 takes a build for Windows for one on Windows, with its commands and its file names.
  sed -i 's/MSVC OR MINGW AND WIN32/MSVC/; s/<Windows.h>/<windows.h>/' \
    "$sources"/sleef/src/{libm/CMakeLists.txt,common/arraymap.c}
  cmake -S "$sources/sleef" -B "$work/native" -G Ninja "${options[@]}" &&
    cmake --build "$work/native" --target mkalias mkdisp mkrename mkrename_gnuabi mkmasked_gnuabi &&
    with_cmake sleef -DNATIVE_BUILD_DIR="$work/native" "${options[@]}"
}

build_sqlite() (
  cd "$work" && "$sources/sqlite3/configure" --disable-tcl && make sqlite3.c &&
    "$tools-gcc" -O2 -DSQLITE_OMIT_LOAD_EXTENSION -c sqlite3.c &&
    "$tools-ar" rcs "$root/usr/lib/libsqlite3.a" sqlite3.o && cp sqlite3.h "$root/usr/include"
)

# library PACKAGE COMMAND…: runs the command, unless the library is there.
library() {
  [ ! -f "$root/licences/$1" ] || return 0
  quietly "fetching $1" unpack "$1"
  rm -rf "$work" && mkdir "$work"
  quietly "building $1" "${@:2}"
  rm -rf "$work"
  cp "$sources/$1/debian/copyright" "$root/licences/$1"
}
cmake_library() { library "$1" with_cmake "$@"; }

need run cross "$1"
[ -x "$tools-g++" ] || conda_install "$cross/toolchain" "$compiler"
mkdir -p "$sources/lists/partial" "$root"/{licences,usr/lib}
keyring=/usr/share/keyrings/debian-archive-keyring.gpg
echo "deb-src [signed-by=$keyring] http://deb.debian.org/debian bookworm main" >"$sources/sources.list"

# These libraries are only headers, and the same for every system.
cp -r --update --parents /usr/include/{boost,eigen3,nlohmann,CLI} /usr/share/eigen3/cmake \
  /usr/share/cmake/{nlohmann_json,CLI11} "$root"
for package in libboost1.74-dev libeigen3-dev nlohmann-json3-dev libcli11-dev; do
  cp "/usr/share/doc/$package/copyright" "$root/licences/${package%-dev}"
done

if [ "$1" = windows ]; then
  need gui
  cp /usr/share/doc/mingw-w64-common/copyright "$root/licences/mingw-w64"
  unused=(dbus sql network xml concurrent vulkan pkg_config)
  unused+=(tabletevent) # needs a header that Debian removes
  # shellcheck disable=SC2046
  cmake_library qt6-base -DINPUT_opengl=no $(printf -- '-DFEATURE_%s=OFF ' "${unused[@]}")
  cmake_library qt6-charts
fi
cmake_library fmtlib -DFMT_DOC=OFF -DFMT_TEST=OFF
cmake_library googletest -DBUILD_GMOCK=OFF
cmake_library utf8proc
cmake_library yaml-cpp -DYAML_CPP_BUILD_TESTS=OFF -DYAML_CPP_BUILD_TOOLS=OFF \
  -DCMAKE_CXX_FLAGS_RELEASE="-O2 -DNDEBUG -include cstdint" # version 0.7 forgets that header
library sleef build_sleef
library sqlite3 build_sqlite
