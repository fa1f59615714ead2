#!/usr/bin/env bash
# Installs what the tests need, builds, and runs the tests.
#   ./scripts/test.sh                the quick tests, in the build of run.sh
#   ./scripts/test.sh --extras       the address sanitizer, the installation, and time limits
#   ./scripts/test.sh --full         the quick tests, then the extras
#   ./scripts/test.sh --long PART…   parts of the long tests; see tests/README.md
#   ./scripts/test.sh --long         all of --full, then every part
# With --shard I/N after --long, it runs every Nth test of a part, from the Ith on.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
all_parts=(slow models statistics coverage commands software sanitizers release systems)
usage() {
  echo "usage: scripts/test.sh [--full | --extras | --long [--shard I/N] [PART…]]" >&2
  echo "the parts are: ${all_parts[*]}" >&2
  exit 2
}
stages=() parts=("${@:2}") shard=1 shards=1
case "$*" in
  "") stages=(quick_tests) ;;
  --extras) stages=(extra_tests) ;;
  --full) stages=(quick_tests extra_tests) ;;
  --long) stages=(quick_tests extra_tests) ;;
  "--long --shard"*)
    [[ ${3:-} =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] || usage
    shard=${BASH_REMATCH[1]} shards=${BASH_REMATCH[2]} parts=("${@:4}")
    [ "$shard" -le "$shards" ] || usage ;;
  "--long "*) ;;
  *) usage ;;
esac
if [ "${1:-}" = --long ] && [ ${#parts[@]} -eq 0 ]; then parts=("${all_parts[@]}"); fi
for part in "${parts[@]}"; do [[ " ${all_parts[*]} " == *" $part "* ]] || usage; done
sections=(run gui python test) options=(-DNINES_GUI=ON -DNINES_TESTS=ON)
if [ $# -gt 0 ]; then sections+=(release full); fi
if [ ${#parts[@]} -gt 0 ]; then sections+=(long) options+=(-DNINES_BENCHMARKS=ON); fi
if [[ $PWD == *[[:space:]\"\'\$\&\(\)\;]* ]]; then
  echo "The tests pass '$PWD' to a shell; move the clone to a path without spaces or quotes." >&2
  exit 2
fi
if command -v apt-get >/dev/null && { [ "$(id -u)" -eq 0 ] || command -v sudo >/dev/null; }; then
  need "${sections[@]}"
else
  echo "Cannot install packages here. The tests use those of scripts/packages.txt." >&2
fi
forget_stale_build
configure_shared "${options[@]}" || { echo "$errors" >&2 && exit 4; }
export CTEST_OUTPUT_ON_FAILURE=1
# Sanitizers end the program at the first finding, so that it cannot be overlooked.
export ASAN_OPTIONS=detect_leaks=1 UBSAN_OPTIONS=print_stacktrace=1
export LSAN_OPTIONS=suppressions=$PWD/tests/lsan.supp

passed=0 failed=0 table=''
# timed NAME COMMAND…: runs it, and notes how long it took.
timed() {
  local name=$1 began=$SECONDS
  shift
  echo "== $name"
  "$@"
  table+=$(printf '%5d s  %s' $((SECONDS - began)) "$name")$'\n'
}

# suite DIRECTORY CTEST-ARGUMENT…
suite() {
  local directory=$1 log
  shift
  log=$(mktemp)
  # One more than there are cores: some tests wait for servers, or for the clock.
  # The time limit is there to end a hang, so it is far more than a slow machine needs.
  ctest --test-dir "$directory" -j"$(($(nproc) + 1))" --timeout 14400 -I "$shard,,$shards" \
    "$@" >"$log" 2>&1 || tail -c 20000 "$log"
  grep -E 'tests passed|\(.* tests?\)$' "$log" || true
  # A test that was skipped, or not found, has shown nothing; but Slurm's daemons may not run here.
  if grep -qE ' slurm .*\*\*\*Skipped' "$log"; then echo "not shown here: studies under Slurm"; fi
  if grep -vE ' slurm ' "$log" | grep -E '\*\*\*(Skipped|Not Run)|No tests were found'; then
    failed=$((failed + 1))
  fi
  local all bad
  all=$(sed -nE 's/^[0-9]+% tests passed.* out of ([0-9]+)$/\1/p' "$log")
  bad=$(sed -nE 's/^[0-9]+% tests passed, ([0-9]+) tests? failed.*/\1/p' "$log")
  passed=$((passed + ${all:-0} - ${bad:-0}))
  if [ -z "$all" ]; then bad=1; fi  # ctest did not finish
  failed=$((failed + ${bad:-0}))
  rm -f "$log"
}

# one COMMAND…: a test that is a whole program; its output only if it fails.
one() {
  local log
  log=$(mktemp)
  if "$@" >"$log" 2>&1; then
    passed=$((passed + 1))
    tail -n 1 "$log"
  else
    failed=$((failed + 1))
    tail -n 60 "$log"
  fi
  rm -f "$log"
}

fuzz() {
  local corpus status=0
  corpus=$(mktemp -d)
  cp topologies/library/*.yaml tests/topologies/bad/*.yaml "$corpus"
  build/fuzz/tests/reader_fuzz -max_total_time=600 -max_len=4096 -timeout=10 -rss_limit_mb=4096 \
    -artifact_prefix="$corpus/" "$corpus" || status=1
  rm -rf "$corpus"
  return $status
}

# With sanitizers: the engine, which handles memory itself, and the reader, which meets any file.
sanitized='engine|topologies'
needs_more='software|release|systems'

quick_tests() {
  timed "build" build run quick_tests
  timed "quick tests" suite build/run -LE "slow|clock|package|long|$needs_more" -E _NOT_BUILT
}

extra_tests() {
  timed "build: sanitizers" build debug sanitized_tests --preset debug
  timed "build: library" build run extra_tests
  timed "installation and time limits" suite build/run -L 'package|clock'
  timed "engine and language with sanitizers" suite build/debug -L "$sanitized" -LE slow
}

# optimised CTEST-ARGUMENT…: in the build of run.sh, with full samples.
optimised() {
  build run long_tests
  NINES_LONG=1 suite build/run -E _NOT_BUILT "$@"
}

sanitizer_tests() {
  build undefined "sanitized_tests study_tests cli_tests lesson_tests editing_tests gui_tests" \
    --preset undefined
  suite build/undefined -L "$sanitized|studies|cli|gui" -LE 'unsanitized|clock'
  build tsan "thread_tests study_tests" --preset tsan
  suite build/tsan -R 'ParallelTasks|ResumesAfterRepeatedInterruptions|Plan.*NumberOfThreads'
  [ "$shard" -eq 1 ] || return 0
  one build/undefined/tests/lesson_tests --gtest_brief=1
  build fuzz reader_fuzz --preset fuzz
  one fuzz
}

release_tests() {
  [ "$shard" -eq 1 ] || return 0
  need servers
  scripts/release.sh portable
  shards=1 optimised -L 'release|package'
  one tests/manual/sobol_test.py build/run "$(find build/dist -name '*.whl' | sort -V | tail -n 1)"
}

systems_tests() {
  [ "$shard" -eq 1 ] || return 0
  need servers
  scripts/release.sh windows arm
  build windows cross_tests
  build arm cross_tests
  build run nines
  shards=1 suite build/run -L systems
}

long_part() {
  local statistics='exact|agreement|solver|experiments|^long'
  case $1 in
    slow)
      build run long_tests
      suite build/run -L slow -LE long ;;
    models)
      optimised -L models
      NINES_LONG=1 one tests/models/generated/default_run_test.py build/run/studies/nines \
        build/run/tests/nines_generate --part "$shard/$shards" ;;
    statistics) optimised -L "$statistics" -LE "$needs_more" ;;
    coverage) optimised -L coverage ;;
    commands)
      need servers
      optimised -LE "$sanitized|$statistics|models|coverage|package|$needs_more" \
        -E '_NOT_BUILT|^default_runs$' ;;
    software)
      need servers
      optimised -L software ;;
    sanitizers) sanitizer_tests ;;
    release) release_tests ;;
    systems) systems_tests ;;
  esac
}

for stage in "${stages[@]}"; do "$stage"; done
for part in "${parts[@]}"; do timed "long: $part" long_part "$part"; done

echo "$table"
echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
