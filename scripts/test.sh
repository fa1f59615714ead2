#!/usr/bin/env bash
# Installs what the tests need, builds, and runs the tests.
#   ./scripts/test.sh                the quick tests, in the build of run.sh
#   ./scripts/test.sh --extras       sanitizers, and the tests of tests/extra_tests.txt
#   ./scripts/test.sh --full         the quick tests, then the extras
#   ./scripts/test.sh --long PART…   parts of the long tests, each within 30 minutes on two cores
#   ./scripts/test.sh --long         all of --full, then every part
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
all_parts=(models statistics agreement intervals warnings_1 warnings_2 commands stores install
  rare_events rare_intervals_1 rare_intervals_2 mechanisms combinations_1 combinations_2
  lasting_states_1 lasting_states_2 lasting_combinations regression_check real_servers search
  search_steps default_runs_{1..10} ubsan_engine ubsan_studies ubsan_gui threads fuzz mutations gcc
  messages release commands_agree large_models coupled_models incidents last_copy patroni
  followed_fixes python wheel)
usage() {
  echo "usage: scripts/test.sh [--full | --extras | --long [PART…]]; the parts are: ${all_parts[*]}" >&2
  exit 2
}
stages=() parts=("${@:2}")
case "$*" in
  "") stages=(quick_tests) ;;
  --extras) stages=(extra_tests) ;;
  --full) stages=(quick_tests extra_tests) ;;
  --long) stages=(quick_tests extra_tests) parts=("${all_parts[@]}") ;;
  "--long "*) ;;
  *) usage ;;
esac
for part in "${parts[@]}"; do [[ " ${all_parts[*]} " == *" $part "* ]] || usage; done
sections=(run gui python test) options=(-DNINES_GUI=ON -DNINES_TESTS=ON)
if [ $# -gt 0 ]; then sections+=(release full) options+=(-DNINES_BENCHMARKS=ON); fi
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
  ctest --test-dir "$directory" -j"$(($(nproc) + 1))" --timeout 3600 "$@" >"$log" 2>&1 ||
    tail -c 20000 "$log"
  grep -E 'tests passed|\(.* tests?\)$' "$log" || true
  # A test that was skipped, or not found, has shown nothing; but Slurm's daemons may not run here.
  if grep -qE ' slurm .*\*\*\*Skipped' "$log"; then echo "not shown here: studies under Slurm"; fi
  if grep -vE ' slurm ' "$log" | grep -E '\*\*\*(Skipped|Not Run)|No tests were found'; then
    failed=$((failed + 1))
  fi
  local line
  line=$(grep -E '[0-9]+% tests passed, [0-9]+ tests? failed out of [0-9]+' "$log" || true)
  local bad all
  bad=$(sed -E 's/.*passed, ([0-9]+) tests? failed out of ([0-9]+).*/\1/' <<<"$line")
  all=$(sed -E 's/.*passed, ([0-9]+) tests? failed out of ([0-9]+).*/\2/' <<<"$line")
  passed=$((passed + ${all:-0} - ${bad:-0}))
  failed=$((failed + ${bad:-1}))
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

build_optimised() { build run extra_tests; }

# With sanitizers: the engine, which handles memory itself, and the reader, which meets any file.
sanitized='engine|topologies'

extras="^($(grep -v '^#' tests/extra_tests.txt | paste -sd '|'))\$"

quick_tests() {
  timed "build" build run quick_tests
  timed "quick tests" suite build/run -LE 'long|servers' -E "_NOT_BUILT|$extras"
}

extra_tests() {
  # Each build ends in one long unit, which by itself would leave a core idle.
  build tsan blocks_tests --preset tsan &
  local of_threads=$!
  timed "build: sanitizers" build debug sanitized_tests --preset debug
  timed "build: benchmarks and library" build run extra_tests
  wait $of_threads
  timed "slow tests, benchmarks, installation and other software" suite build/run -R "$extras"
  timed "engine and language with sanitizers" suite build/debug -L "$sanitized"
  timed "thread sanitizer" suite build/tsan -L engine -R Blocks
}

optimised() {
  build_optimised
  suite build/run -E _NOT_BUILT "$@"
}

# with_ubsan TARGETS LABELS
with_ubsan() {
  build undefined "$1" --preset undefined
  suite build/undefined -L "$2" -LE clock
}

# cached_coverage GRAMMAR [OPTION…]: a second part judges all cases, and reuses those of the first.
cached_coverage() {
  build_optimised
  one tests/coverage/coverage.py build/run/studies/nines "tests/coverage/$1.rules" "${@:2}" \
    --cache build/run/coverage_cache
}

long_part() {
  local statistics='exact|agreement|solver|experiments' slow_examples='capacity|ceph|glusterfs|raid'
  case $1 in
    models) optimised -L models ;;
    statistics) optimised -L "$statistics" -LE agreement -E '_NOT_BUILT|^RareEvent' ;;
    agreement) optimised -L agreement ;;
    rare_events) optimised -L experiments -R ^RareEvent ;;
    commands)
      optimised -LE "$sanitized|$statistics|models|long|coverage|install|survival|servers|search" ;;
    search) optimised -L search -E '_NOT_BUILT|Steps' ;;
    search_steps) optimised -R search.Steps ;;
    commands_agree) optimised -R commands_agree ;;
    followed_fixes) optimised -R gui.FollowedFixes ;;
    stores) optimised -L survival ;;
    intervals)
      optimised -L long -E '_NOT_BUILT|^mutation|^snapshots|RareEventCoverage|UndersampledCoverage'
      optimised -R coverage.library_precision ;;
    rare_intervals_1) optimised -R "RareEventCoverage.*/($slow_examples)" ;;
    rare_intervals_2) optimised -R RareEventCoverage -E "/($slow_examples)" ;;
    warnings_1) optimised -R "UndersampledCoverage.*/($slow_examples)" ;;
    warnings_2) optimised -R UndersampledCoverage -E "/($slow_examples)" ;;
    combinations_1) cached_coverage combinations --cases 250 ;;
    lasting_states_1) cached_coverage lasting_states --cases 150 ;;
    combinations_2 | lasting_states_2) cached_coverage "${1%_2}" ;;
    default_runs_*)
      build_optimised
      one tests/models/generated/default_run_test.py build/run/studies/nines \
        build/run/tests/nines_generate --part "${1##*_}/10" ;;
    install) optimised -L install ;;
    real_servers)
      need servers
      build run nines
      suite build/run -L servers -E '^(release|real_patroni|sobol)$' ;;
    patroni)
      need servers
      build run nines
      suite build/run -R real_patroni ;;
    python)
      need servers
      build run nines_python
      suite build/run -R '^(python_module|sobol)$' ;;
    wheel)
      scripts/release.sh wheel
      one tests/manual/sobol_test.py build/run "$(find build/dist -name '*.whl' | sort -V | tail -n 1)" ;;
    release)
      need servers
      build run nines
      scripts/release.sh portable
      suite build/run -R '^release$' ;;
    ubsan_engine) with_ubsan sanitized_tests "$sanitized" ;;
    ubsan_studies)
      with_ubsan "study_tests cli_tests lesson_tests" 'studies|cli'
      one build/undefined/tests/lesson_tests --gtest_brief=1 ;;
    ubsan_gui) with_ubsan "editing_tests gui_tests" gui ;;
    threads)
      build tsan "blocks_tests study_tests" --preset tsan
      suite build/tsan -R 'Blocks|ResumesAfterRepeatedInterruptions|Plan.*NumberOfThreads' ;;
    messages) optimised -R snapshots.generated_inputs ;;
    mutations) optimised -R mutation.patches_apply ;;
    gcc)
      CXX=g++ build gcc nines --preset release -DNINES_TESTS=OFF -DNINES_BENCHMARKS=OFF
      one tests/snapshots/results.py build/gcc/studies/nines ;;
    fuzz) build fuzz reader_fuzz --preset fuzz; one fuzz ;;
    *) optimised -R "^coverage.$1\$" ;;
  esac
}

for stage in "${stages[@]}"; do "$stage"; done
export NINES_LONG=1
for part in "${parts[@]}"; do timed "long: $part" long_part "$part"; done

echo "$table"
echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
