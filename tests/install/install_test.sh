#!/usr/bin/env bash
# What is installed works without its source: install_test.sh BUILD SOURCE. Installs into a prefix
# and, as a Debian package, into a root of its own; runs both while the checkout is hidden; builds
# the program of the manual against the installed library, and against the one that CMake fetches.
set -euo pipefail
build=$1 source=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
fail() { echo "install_test: $*" >&2; exit 1; }

# says PATTERN COMMAND…: whether a line of what it prints matches.
says() {
  local pattern=$1 output
  shift
  output=$("$@") && grep -qE -- "$pattern" <<<"$output" && return
  fail "$*: expected a line with $pattern, got: $output"
}

# hidden COMMAND…: where the checkout and the build are empty directories.
hidden() {
  unshare --map-root-user --mount sh -ec '
    mount -t tmpfs none "$1"
    if [ -d "$2" ]; then mount -t tmpfs none "$2"; fi
    shift 2
    exec "$@"' hidden "$source" "$build" "$@"
}

# runs PREFIX: the first things that a person does.
runs() {
  local prefix=$1
  (
    cd "$work"
    export PATH=$prefix/bin:$PATH MANPATH=$prefix/share/man
    unset NINES_LIBRARY NINES_STUDIES
    says '^Downtime  ' hidden nines run web-shop --runs 128
    rm -f study.db
    says '5 designs of web-shop' hidden nines study run how-many-web-servers --store study.db
    says 'nines run online-shop' hidden man nines
    # Graphviz and MPI are loaded on demand.
    ! ldd "$prefix/bin/nines" | grep -E 'libgvc|libmpi' || fail "nines links to Graphviz or MPI"
    hidden nines spof web-shop --svg spof.svg >/dev/null
    says '^<svg ' cat spof.svg
  )
}

echo "== a prefix"
cmake --install "$build" --prefix "$work/prefix" --component nines >"$work/log"
runs "$work/prefix"

echo "== completion"
(
  export PATH=$work/prefix/bin:$PATH
  share=$work/prefix/share
  words() {
    bash -c '. "$1"; shift; COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _nines
      printf "%s\n" "${COMPREPLY[@]}"' bash "$share/bash-completion/completions/nines" "$@"
  }
  says '^validate$' words nines val
  says '^web-shop$' words nines run web-s
  says '^avx512$' words nines run --simd avx5
  # shellcheck disable=SC2016
  says '^web-shop$' fish -c 'source $argv[1]; complete -C "nines run web-s"' \
    "$share/fish/vendor_completions.d/nines.fish"
  # The functions of zsh's own completion print what they are given.
  # shellcheck disable=SC2016
  says '^validate:' zsh -fc 'compdef() { : }; _files() { : }; _describe() { print -l -- ${(P)2} }
    source $1; words=(nines val); CURRENT=2; _nines' zsh "$share/zsh/site-functions/_nines"
)

echo "== a Debian package"
(cd "$build" && cpack -G DEB -B "$work/packages" >"$work/log") || { cat "$work/log"; fail cpack; }
for package in "$work"/packages/*.deb; do
  depends=$(dpkg-deb -f "$package" Depends)
  case $package in
    */nines_*)
      for library in libyaml-cpp graphviz; do
        grep -q $library <<<"$depends" || fail "nines depends on $depends"
      done
      ;;
    */nines-gui_*) grep -q 'nines (=' <<<"$depends" || fail "nines-gui depends on $depends" ;;
  esac
done
root=$work/root
mkdir -p "$root/var/lib/dpkg/updates" "$root/var/lib/dpkg/info"
touch "$root/var/lib/dpkg/status"
dpkg --root="$root" --log=/dev/null --force-not-root --force-depends --unpack \
  "$work"/packages/nines_*.deb >"$work/log" 2>&1 || { cat "$work/log"; fail dpkg; }
runs "$root/usr"

# The blocks of one language in the page of the manual, the n-th or all.
blocks() {
  awk -v language="$1" -v n="${2:-0}" '
    $0 == "```" language {count++; inside = !n || count == n; next}
    /^```/ {inside = 0}
    inside' "$source/docs/guides/cpp.md"
}
# builds NAME CMAKE-ARGUMENT…: the program of the manual, with what stands on standard input.
builds() {
  local name=$1
  shift
  mkdir -p "$work/$name"
  blocks cpp >"$work/$name/shop.cpp"
  { echo 'cmake_minimum_required(VERSION 4.4)'; echo 'project(shop LANGUAGES CXX)'; cat; } \
    >"$work/$name/CMakeLists.txt"
  { cmake -G Ninja -S "$work/$name" -B "$work/$name/build" "$@" &&
    cmake --build "$work/$name/build" --target shop; } >"$work/log" 2>&1 ||
    { tail -n 40 "$work/log"; fail "$name: does not build"; }
  says '^shop: .* s a year' "$work/$name/build/shop"
}

echo "== a program that finds nines"
blocks cmake 1 | builds found -DCMAKE_PREFIX_PATH="$work/prefix"

# That builds all of nines once more.
[ -n "${NINES_LONG:-}" ] || exit 0
echo "== a program that fetches nines"
{ blocks cmake 2; blocks cmake 1 | grep -v find_package; } |
  builds fetched -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-O0 -DNINES_URL="file://$source" \
    -DNINES_COMMIT="$(git -C "$source" rev-parse HEAD)"

# pip fetches the build tools of pyproject.toml, unless PIP_NO_BUILD_ISOLATION=0 says they are there.
echo "== pip install from a git URL"
"${NINES_PIP_PYTHON:-/usr/bin/python3}" -m venv --system-site-packages "$work/venv"
"$work/venv/bin/pip" install "git+file://$source" >"$work/log" 2>&1 ||
  { tail -n 40 "$work/log"; fail "pip install"; }
cd "$work"
says '^ran checkout$' hidden "$work/venv/bin/python" -c \
  'import nines; nines.load("checkout").run(runs=64); print("ran checkout")'
