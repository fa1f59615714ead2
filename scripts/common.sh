# Shared by the scripts: installs what is missing, and shows how far long work is.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.." # CMake would rebuild under each name of the folder

# packages SECTION…: the names in those sections of packages.txt; a|b where a release has another.
packages() {
  awk -v want=" $* " '
    /^# \[/ { section = substr($2, 2, length($2) - 2); next }
    /^#/ || NF == 0 { next }
    index(want, " " section " ") { print $1 }' scripts/packages.txt
}

# beat WORDS LOG: says how long it has taken and, if LOG is ninja's, how many steps are done. On a
# terminal in one line that changes, elsewhere every 20 seconds.
beat() {
  local words=$1 log=$2 began=$SECONDS every=20 begin='' end='\n'
  if [ -t 2 ]; then every=1 begin='\r\033[K' end=''; fi
  while sleep "$every" && kill -0 $$ 2>/dev/null; do
    local steps
    steps=$(tail -n 1 "$log" 2>/dev/null | sed -nE 's#^\[([0-9]+)/([0-9]+)\].*#, step \1 of \2#p')
    # shellcheck disable=SC2059
    printf "$begin  %s: %d s%s$end" "$words" $((SECONDS - began)) "$steps" >&2
  done
}

# quietly WORDS COMMAND…: runs the command, and shows its output only if it fails.
quietly() {
  local words=$1 log status=0 heart
  shift
  log=$(mktemp)
  beat "$words" "$log" &
  heart=$!
  "$@" >"$log" 2>&1 </dev/null || status=$?
  kill "$heart" 2>/dev/null || true
  wait "$heart" 2>/dev/null || true
  if [ -t 2 ]; then printf '\r\033[K' >&2; fi
  if [ "$status" -ne 0 ]; then cat "$log" >&2; fi
  rm -f "$log"
  [ "$status" -eq 0 ] || exit 4
}

# installed: every package that is there, and every name that one of them provides.
installed() {
  dpkg-query -W -f='${db:Status-Abbrev} ${Package}, ${Provides}\n' |
    awk '$1 == "ii" { $1 = ""; gsub(/\([^)]*\)/, ""); gsub(/,/, " "); for (i = 1; i <= NF; ++i) print $i }'
}

# apt_get ARGUMENT…: as root. A machine that has just started in a cloud updates itself first: then
# this waits, ten minutes at most. DPkg::Lock::Timeout holds for the lock of dpkg, but not for those
# of the lists and of the archives (apt 2.6), so that apt-get ends and is started again.
apt_get() {
  local lock_s=600 began=$SECONDS said status
  local command=(env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -qq -o "DPkg::Lock::Timeout=$lock_s")
  if [ "$(id -u)" -ne 0 ]; then command=(sudo "${command[@]}"); fi
  while :; do
    status=0
    said=$("${command[@]}" "$@" 2>&1) || status=$?
    if [ "$status" -eq 0 ]; then return; fi
    if [[ $said != *"Could not get lock"* ]] || [ $((SECONDS - began)) -ge "$lock_s" ]; then break; fi
    sleep 2
  done
  echo "$said"
  return "$status"
}

# give_up REASON: ends the script, and names the way that works on any Linux.
give_up() {
  cat >&2 <<END
$1
To build nines without root, on any Linux, take its dependencies from conda-forge:
  conda env create -f environment.yml && conda activate nines   # or mamba, or micromamba
  ./scripts/run.sh checkout
END
  exit 4
}

# need SECTION…: makes sure that the packages of those sections are there.
need() {
  local missing=() name there
  command -v apt-get >/dev/null || give_up "This script installs packages only on Debian and Ubuntu."
  there=$(installed)
  for name in $(packages "$@"); do
    grep -qxE "$(sed 's/[.+]/\\&/g' <<<"$name")" <<<"$there" || missing+=("$name")
  done
  [ ${#missing[@]} -eq 0 ] && return
  if [ "$(id -u)" -ne 0 ]; then
    { command -v sudo >/dev/null && { sudo -n true 2>/dev/null || sudo -v; }; } ||
      give_up "These packages are missing, and there is no sudo to install them: ${missing[*]}"
  fi
  echo "Installing ${missing[*]}" >&2
  quietly "looking for packages" apt_get update
  local i
  for i in "${!missing[@]}"; do
    [[ ${missing[i]} == *"|"* ]] || continue
    for name in ${missing[i]//|/ }; do
      if apt-cache show "$name" >/dev/null 2>&1; then break; fi
    done
    missing[i]=$name
  done
  quietly "installing" apt_get install -y --no-install-recommends "${missing[@]}"
}

# conda_install FOLDER ARGUMENT…: installs packages of conda-forge there. Sets `conda`.
conda_install() {
  conda=$(command -v micromamba || command -v mamba || command -v conda) || {
    echo "This build needs micromamba, mamba or conda on the PATH." >&2
    exit 4
  }
  local action=create
  if [ -d "$1/conda-meta" ]; then action=install; fi
  quietly "installing the toolchain" "$conda" $action -y -p "$1" --override-channels \
    -c conda-forge "${@:2}"
}

# forget_stale_build: CMake keeps the folder and the compiler of its first run. So build/run starts
# anew if the clone was moved, if CXX names another compiler, or if older scripts configured it.
forget_stale_build() {
  local stamp=build/run/configured_for
  [ -f build/run/build.ninja ] || return 0
  grep -qsxF "folder $PWD" $stamp && { [ -z "${CXX:-}" ] || grep -qxF "CXX $CXX" $stamp; } && return
  echo "build/run was made in another folder or with other tools; configuring it anew" >&2
  rm -rf build/run/{CMakeCache.txt,CMakeFiles,build.ninja}
}

# configure_shared CMAKE-ARGUMENT…: configures build/run, which run.sh and test.sh share. They only
# ever switch parts on, and no part changes how another is compiled. Sets `errors` if it fails.
configure_shared() {
  local cache=build/run/CMakeCache.txt
  if [ -f build/run/build.ninja ]; then
    cp -p $cache $cache.before
    errors=$(cmake -B build/run "$@" 2>&1 >/dev/null) && return
    cp -p $cache.before $cache # what worked must still build, though Qt is missing
  else
    mkdir -p build/run
    errors=$(
      printf '%s\n' "folder $PWD" "CXX ${CXX:-}" >build/run/configured_for
      cmake -B build/run -G Ninja -DCMAKE_BUILD_TYPE=Release -DNINES_GUI=OFF -DNINES_TESTS=OFF \
        -DNINES_BENCHMARKS=OFF "$@" 2>&1 >/dev/null
    ) && return
    rm -rf $cache build/run/CMakeFiles # the next try may have another compiler
  fi
  return 1
}

# build DIRECTORY TARGETS CMAKE-ARGUMENT…: configures once, and builds what has changed.
build() {
  local directory=build/$1 targets=$2
  shift 2
  if [ ! -f "$directory/build.ninja" ]; then
    quietly "configuring" cmake -B "$directory" -G Ninja "$@"
  fi
  # shellcheck disable=SC2086
  quietly "building" cmake --build "$directory" --target $targets
}
