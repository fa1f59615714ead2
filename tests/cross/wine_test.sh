#!/usr/bin/env bash
# Does the main jobs with the Windows archive under Wine: wine_test.sh SOURCE PROGRAM. Needs root, to
# hide the checkout. Leaves pictures of the GUI in build/wine_pictures.
set -euo pipefail
if [ -z "${NINES_OWN_MOUNTS:-}" ]; then NINES_OWN_MOUNTS=1 exec unshare --mount "$0" "$@"; fi
source=$1 program=$2
work=$(mktemp -d)
pictures=$work/pictures
export WINEPREFIX=$work/wine WINEDEBUG=-all LC_ALL=C.UTF-8
clean_up() {
  wineserver --kill || true # that of this prefix
  jobs -p | xargs -r kill
  umount "$source" || true
  cp -rT "$pictures" "$source/build/wine_pictures"
  rm -rf --one-file-system "$work"
}
trap clean_up EXIT
fail() { echo "wine_test: $*" >&2; exit 1; }
# shellcheck source=tests/install/screen.sh
source "$source/tests/install/screen.sh"

name=nines-$("$program" --version | cut -d' ' -f2)-windows-x86_64
archive="$work/내 프로그램/$name" documents="$work/내 문서"
mkdir "$pictures" "$documents" "$work/linux"
python3 -m zipfile -e "$source/build/dist/$name.zip" "${archive%/*}"
cd "$work/linux"
"$program" run checkout >checkout.txt
"$program" init web-tier -o '웹 계층.yaml' >/dev/null
"$program" plan '웹 계층.yaml' --order '주문 1.csv' >/dev/null
cp "$source/tests/studies/files/pair.yaml" .
sed 's/^runs: .*/runs: 64000/' "$source/tests/studies/files/kill.yaml" >'긴 실험.yaml'
cp pair.yaml '긴 실험.yaml' "$documents"
"$program" study run '긴 실험.yaml' --quiet >/dev/null
"$program" study export '긴 실험.db' --table >study.csv
mount -t tmpfs hidden "$source"
cd "$documents"
start_screen
wineboot --init
nines() { wine "$archive/nines.exe" "$@" </dev/null; }

echo "== the example of the README"
nines run checkout | diff - ../linux/checkout.txt || fail "the example differs"

echo "== a plan and its report"
nines init web-tier -o '웹 계층.yaml'
nines plan '웹 계층.yaml' --order '주문 1.csv' --report '구매 보고서.html'
cmp '주문 1.csv' '../linux/주문 1.csv'
grep -qz '웹 계층.*<svg' '구매 보고서.html' || fail "the report lacks its name or a chart"

echo "== a study that is killed and resumed"
# Not through the function: Wine replaces this process, which can then be killed by its id.
wine "$archive/nines.exe" study run '긴 실험.yaml' --threads 1 </dev/null >/dev/null &
study=$!
has_results() { nines study export '긴 실험.db' --table 2>/dev/null | grep ,availability,; }
eventually has_results
! nines study resume '긴 실험.db' 2>"$work/log" || fail "a second writer was let in"
grep -F '긴 실험.db: another process is writing' "$work/log"
kill -KILL $study
! wait $study || fail "the study ended before it was killed"
nines study resume '긴 실험.db' >/dev/null
nines study export '긴 실험.db' --table >study.csv
diff <(cut -d, -f1-10 study.csv) <(cut -d, -f1-10 ../linux/study.csv) >/dev/null || fail "the resumed study differs"

echo "the Windows archive works under Wine"
