#!/usr/bin/env bash
# Tries the archives and the wheel of scripts/release.sh in a bare Debian 13, as an ordinary user, and
# compares their figures with those of PROGRAM: release_test.sh SOURCE PROGRAM. Needs root. Leaves
# pictures of the GUI in build/release_pictures.
set -euo pipefail
source=$1 program=$2 dist=$1/build/dist pictures=$1/build/release_pictures
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf --one-file-system "$work"' EXIT
# shellcheck source=tests/install/screen.sh
source "$source/tests/install/screen.sh"
fail() { echo "release_test: $*" >&2; exit 1; }
version=$("$program" --version | cut -d' ' -f2)
root=$work/root home=$work/root/home/user prefix="/home/user/any folder"

# bare COMMAND…: runs it where the checkout and this system's libraries cannot be seen.
bare() {
  unshare --fork --kill-child --pid --mount-proc="$root/proc" chroot --userspec=nobody:nogroup "$root" \
    env -i -C /home/user HOME=/home/user PATH="$prefix/bin:/usr/bin" "$@"
}

# agrees ARGUMENT…: the archive prints what the normal build does.
agrees() {
  bare nines "$@" >"$work/actual"
  (cd "$work" && "$program" "$@") | diff - "$work/actual" || fail "nines $* differs"
}

# refuses WORDS COMMAND…
refuses() {
  ! bare "${@:2}" >"$work/log" 2>&1 || fail "${*:2} succeeded"
  grep -F "$1" "$work/log" || fail "${*:2} said: $(cat "$work/log")"
}

(cd "$dist" && sha256sum --check SHA256SUMS)
debootstrap --variant=minbase trixie "$root" >"$work/log" || fail "$(tail "$work/log")"
mkdir -p "$root$prefix"
tar -xzf "$dist/nines-$version-linux-x86_64.tar.gz" -C "$root$prefix" --strip-components=1
python3 -m zipfile -e "$dist/nines-$version"-cp313-*.whl "$home/wheel"
"$source/tests/manual/stubs/helm" template shop "$source/docs/guides/chart" |
  tee "$work/shop.yaml" >"$home/shop.yaml"
chown nobody "$home"

echo "== what the binaries need"
find "$home" -type f \( -name '*.so*' -o -path '*/bin/nines' \) -exec objdump -p {} + >"$work/needs"
newest=$(grep -oE 'GLIBC_[A-Z0-9_.]+' "$work/needs" | sort -V | tail -n 1)
echo "$newest"
printf '%s\n' "$newest" GLIBC_2.28 | sort -V --check || fail "a symbol needs $newest"
! grep -F -e libstdc++ -e libgcc_s -e "$source/" "$work/needs" || fail "depends on the toolchain"
grep -q '^==== sleef' "$root$prefix/THIRD-PARTY-LICENSES"
cmp "$root$prefix/THIRD-PARTY-LICENSES" "$home/wheel/nines/nines_data/THIRD-PARTY-LICENSES"

echo "== the archive"
agrees run checkout
agrees study run how-many-web-servers --store study.db --quiet
# Versions of Boost.Math differ in the last digits of an interval, so one program exports both stores.
diff <("$program" study export "$work/study.db" --table) <("$program" study export "$home/study.db" --table)
bare nines study report study.db -o report.html
grep -q '<figure.*<svg' -z "$home/report.html" || fail "the report has no chart"
agrees review shop.yaml
refuses 'install the package graphviz' nines spof checkout --svg spof.svg
refuses 'install Open MPI or MPICH' PMI_SIZE=2 nines study run how-many-web-servers

echo "== the archive with the GUI"
gui="/home/user/GUI 폴더"
mkdir -p "$root$gui" "$pictures"
tar -xzf "$dist/nines-gui-$version-linux-x86_64.tar.gz" -C "$root$gui" --strip-components=1
for package in qt6-main qt6-charts font-ttf-noto-cjk libstdcxx sleef; do
  grep -q "^==== $package " "$root$gui/THIRD-PARTY-LICENSES" || fail "no licence of $package"
done
newest=$(find "$root$gui" -type f \( -name '*.so*' -o -path '*/libexec/nines*' \) \
  -exec objdump -p {} + | grep -oE 'GLIBC_[0-9.]+' | sort -V | tail -n 1)
printf '%s\n' "$newest" GLIBC_2.28 | sort -V --check || fail "a symbol of the GUI needs $newest"

start_screen

# open_window LOCALE FILE [VARIABLE=VALUE…]
open_window() {
  bare DISPLAY="$DISPLAY" LANG="$1" "${@:3}" "$gui/bin/nines-gui" "$2" >"$work/gui.log" 2>&1 &
  window_process=$!
  eventually xdotool search --onlyvisible --name nines windowactivate --sync
}

close_window() {
  xdotool key ctrl+q
  wait "$window_process" || fail "nines-gui: $(cat "$work/gui.log")"
  ! grep -iE 'font|xkb' "$work/gui.log" || fail "nines-gui lacks a file"
}

open_window C.UTF-8 "$gui/share/nines/studies/lessons/en/1-one-server.yaml"
eventually shows lesson-en eng 'One server'
close_window
open_window ko_KR.UTF-8 "$gui/share/nines/studies/lessons/ko/1-one-server.yaml"
eventually shows lesson-ko kor '서버'
close_window
open_window C.UTF-8 checkout QT_QPA_PLATFORM=wayland
xdotool key ctrl+r
eventually shows results eng 'lb failure'
close_window
bare "$gui/bin/nines-gui" 2>"$work/gui.log" || true
grep -q 'no display' "$work/gui.log" || fail "without a display: $(cat "$work/gui.log")"

install_packages() {
  chroot "$root" apt-get install -y --no-install-recommends "$@" >"$work/log" 2>&1 ||
    fail "$(tail "$work/log")"
}

echo "== the wheel"
install_packages python3
expected=$("$program" run checkout --runs 640 --table | grep ^shop,downtime_per_year_s, | cut -d, -f3)
bare PYTHONPATH=wheel python3 -c "import nines
actual = nines.load('checkout').run(runs=640)['shop']['downtime_per_year_s'].value
assert actual == $expected, actual"

echo "== with the system's Graphviz and either MPI"
install_packages graphviz openmpi-bin mpich
bare nines spof checkout --svg spof.svg >/dev/null
grep -q '^<svg ' "$home/spof.svg"
chmod 1777 "$root/dev/shm"
mkdir -p "$root/sys/class/net"  # MPICH looks for network devices
for family in openmpi mpich; do
  bare OMPI_MCA_btl=self,sm PRTE_MCA_rmaps_default_mapping_policy=:oversubscribe \
    timeout 300 "mpirun.$family" -n 3 \
    nines study run how-many-web-servers --store $family.db --quiet
  diff <(bare nines study export $family.db --table) <(bare nines study export study.db --table)
done
echo "the release works in a bare Debian 13"
