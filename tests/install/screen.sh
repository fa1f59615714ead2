# A virtual screen for tests of the GUI as it is released. The caller provides `fail`, and the folders
# `work`, with the program's output in gui.log, and `pictures`.
: "${work:?}" "${pictures:?}"

# eventually COMMAND…: repeats it until it succeeds.
eventually() {
  for _ in {1..100}; do
    if "$@" >/dev/null; then return; fi
    sleep 2
  done
  import -window root "$pictures/failure.png"
  fail "$*: never succeeded; nines-gui said: $(cat "$work/gui.log")"
}

start_screen() {
  Xvfb -displayfd 3 -screen 0 1366x768x24 -nolisten tcp 3>"$work/display" 2>/dev/null &
  eventually test -s "$work/display"
  DISPLAY=:$(<"$work/display")
  export DISPLAY
  openbox --startup "touch $work/ready" & # a window that opens sooner may stay hidden
  eventually test -e "$work/ready"
}

# shows PICTURE LANGUAGE WORDS: text recognition finds the words on the screen.
shows() {
  import -window root "$pictures/$1.png"
  convert "$pictures/$1.png" -resize 200% png:- |
    OMP_THREAD_LIMIT=1 tesseract - - -l "$2" --psm 11 2>/dev/null | tr -d ' ' | grep -F "${3// /}"
}
