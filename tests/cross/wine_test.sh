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
  jobs -p | xargs -r kill || true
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
cp "$source/tests/studies/files/pair.yaml" "$documents"
sed 's/^runs: .*/runs: 32000/' "$source/tests/studies/files/kill.yaml" >"$documents/긴 실험.yaml"
mount -t tmpfs hidden "$source"
cd "$documents"
# In this locale, Wine is a Korean Windows, whose code page is 949.
mkdir "$work/locales"
localedef -i ko_KR -f UTF-8 "$work/locales/ko_KR.UTF-8"
localedef -i en_US -f UTF-8 "$work/locales/en_US.UTF-8"
export LOCPATH=$work/locales LC_ALL=ko_KR.UTF-8
start_screen
wineboot --init
nines() { wine "$archive/nines.exe" "$@" </dev/null; }

echo "== the example of the README"
nines run checkout | diff - ../linux/checkout.txt || fail "the example differs"

echo "== a plan and its report"
nines init web-tier -o '웹 계층.yaml'
nines plan '웹 계층.yaml' --order '주문 1.csv' --report '구매 보고서.html'
cmp '주문 1.csv' '../linux/주문 1.csv'
grep -qz '82,000.*<svg.*웹 계층' '구매 보고서.html' || fail "the report lacks the price, a chart or its name"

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
nines study run '긴 실험.yaml' --store whole.db >/dev/null
nines study export whole.db --table | cmp - study.csv || fail "the resumed study differs"

# open_window LOCALE FILE
open_window() {
  LC_ALL=$1 wine "$archive/nines-gui.exe" "$2" >"$work/gui.log" 2>&1 &
  window_process=$!
  eventually xdotool search --onlyvisible --name nines windowactivate --sync
}
close_window() {
  xdotool key ctrl+q
  wait "$window_process" || fail "nines-gui: $(cat "$work/gui.log")"
}
click() { xdotool mousemove "$@" click 1; }

# play_lesson LOCALE LANGUAGE WORDS…: the words are those that each click waits for. The positions
# are those of the buttons, and of the server, on a screen of this size.
play_lesson() {
  local folder=${1:0:2} language=$2 next=(492 732) server=(1060 405)
  open_window "$1" "$archive/nines_data/studies/lessons/$folder/1-one-server.yaml"
  eventually shows "$folder-1" "$language" "$3" && click 34 587 && click 273 678
  eventually shows "$folder-2" "$language" "$4" && click "${next[@]}"
  eventually shows "$folder-3" "$language" "$5" && click "${server[@]}"
  eventually shows "$folder-4" "$language" "$6" && click "${next[@]}"
  eventually shows "$folder-5" "$language" "$7" && click 273 629
  eventually shows "$folder-6" "$language" "$8" && click "${next[@]}"
  eventually shows "$folder-7" "$language" "$9" && click "${server[@]}"
  eventually shows "$folder-8" "$language" "${10}" && click "${next[@]}"
  close_window
}

echo "== the GUI"
play_lesson en_US.UTF-8 eng 'How long' '99.9677' 'Click server' 'stops' 'Spare parts' \
  'Now the site' 'strikes' 'This time'
play_lesson ko_KR.UTF-8 kor '사이트는' '99.9677' '지켜보세요' '장애점' '예비 부품' '이제' '같은 고장' '이번에는'
open_window en_US.UTF-8 '웹 계층.yaml'
eventually shows design eng 'balancer'
xdotool key shift+F7
eventually shows plan eng '132,933'
eventually shows plan eng 'down 5 s a year'
close_window

echo "the Windows archive works under Wine"
