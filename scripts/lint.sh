#!/usr/bin/env bash
# Checks the format of the whole tree, and the code that was changed last: ./scripts/lint.sh [FILE…]
# Without files: those of the working tree that differ from the last commit, then commit by commit
# backwards, the last 16 (64 with NINES_LONG=1), for five minutes at most. What was found clean before,
# in any clone, is not looked at again. With --all, clang-tidy checks every C++ file, without a limit.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
need run gui test
git ls-files '*.cpp' '*.hpp' | xargs clang-format --dry-run --Werror || {
  echo "lint: not formatted as .clang-format says; to mend it: clang-format -i FILE" >&2
  exit 1
}
mapfile -t python_files < <(git ls-files '*.py' | grep -vxFf scripts/lint_exempt.txt)
mapfile -t typed_files < <(printf '%s\n' "${python_files[@]}" | grep -v '^tests/')
flake8 --max-line-length=100 "${python_files[@]}"
mypy --strict --no-error-summary --cache-dir=build/mypy "${typed_files[@]}"
if [ "${1:-}" = --all ]; then
  quietly "configuring" cmake -B build/lint-all -G Ninja -DCMAKE_CXX_COMPILER=clang++ \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_UNITY_BUILD=ON -DNINES_FUZZ=ON
  mapfile -t files < <(git ls-files '*.cpp' '*.hpp')
  exec scripts/lint_cpp.py build/lint-all "${files[@]}"
fi
# Each file by itself, as clang sees it: an include that is missing shows.
if [ ! -f build/lint/compile_commands.json ] ||
  [ -n "$(git ls-files 'CMakeLists.txt' '*/CMakeLists.txt' |
    xargs -I{} find {} -newer build/lint/compile_commands.json)" ]; then
  quietly "configuring" cmake -B build/lint -G Ninja -DCMAKE_CXX_COMPILER=clang++ \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_UNITY_BUILD=OFF
fi
changed() {
  git diff --name-only HEAD -- '*.cpp'
  git ls-files --others --exclude-standard -- '*.cpp'
  git log --format= --name-only -- '*.cpp'
}
files=("$@")
if [ $# -eq 0 ]; then
  mapfile -t files < <(changed | awk '!seen[$0]++' | while read -r file; do
    if [ -f "$file" ]; then echo "$file"; fi
  done | head -n "$([ -n "${NINES_LONG:-}" ] && echo 64 || echo 16)")
fi
export deadline=$(($(date +%s) + ${LINT_SECONDS:-300})) log
export clean=${XDG_CACHE_HOME:-$HOME/.cache}/nines/lint
log=$(mktemp)
mkdir -p "$clean"
find "$clean" -type f -mtime +60 -delete
# all_of FILE: everything on which the findings in a file hang: checks, flags, and the text that the
# compiler reads, with its comments.
all_of() {
  local command
  command=$(python3 -c 'import json, sys
print(next(entry["command"] for entry in json.load(open("build/lint/compile_commands.json"))
           if entry["file"] == sys.argv[1]))' "$PWD/$1") || return 1
  command=${command%% -o *}
  clang-tidy --version
  cat .clang-tidy
  echo "${command//$PWD/}"
  eval "$command -E -P -C '$1'" # quoted for a shell
}
look() {
  if [ "$(date +%s)" -ge "$deadline" ]; then return 0; fi
  local said key
  key=$(set -o pipefail; all_of "$1" 2>/dev/null | sha256sum | cut -d' ' -f1) || key=''
  if [ -n "$key" ] && [ -f "$clean/$key" ]; then
    touch "$clean/$key"
    echo "$1" >>"$log"
  elif said=$(clang-tidy -p build/lint --quiet "$1" 2>/dev/null); then
    echo "$1" >>"$log"
    if [ -n "$key" ]; then touch "$clean/$key"; fi
  else
    echo "$said"
    return 1
  fi
}
export -f all_of look
status=0
printf '%s\0' "${files[@]}" | xargs -0 -P "$(nproc)" -I{} bash -c 'look "$1"' - {} || status=1
echo "lint: the format of all files, $(wc -l <"$log") files by clang-tidy"
rm -f "$log"
exit $status
