#!/usr/bin/env bash
# Runs the linters: ./scripts/lint.sh [--all | FILE…]
# clang-tidy is slow, so by default it checks the C++ files that have changed since the last release.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
need run gui python test lint

# list_files PATTERN…: tracked files, and new ones that are not ignored.
list_files() {
  git ls-files --cached --others --exclude-standard -- "$@" | grep -vxFf <(git ls-files --deleted)
}

mapfile -t cpp_files < <(list_files '*.cpp' '*.hpp')
clang-format --dry-run --Werror "${cpp_files[@]}" || {
  echo "lint: wrong formatting; to fix it, run: clang-format -i FILE" >&2
  exit 1
}

mapfile -t python_files < <(list_files '*.py' | grep -vxFf scripts/lint_exempt.txt)
mapfile -t typed_files < <(printf '%s\n' "${python_files[@]}" | grep -v '^tests/')
flake8 --max-line-length=100 "${python_files[@]}"
mypy --strict --no-error-summary --cache-dir=build/mypy "${typed_files[@]}"

mapfile -t shell_files < <(list_files '*.sh' '*.sbatch' '.ci/*' | grep -vxFf scripts/lint_exempt.txt)
shellcheck --shell=bash --external-sources "${shell_files[@]}"

# The rest of the Windows build is too slow for here; see `test.sh --long systems`.
cat engine/platform/windows/*.cpp |
  x86_64-w64-mingw32-g++-posix -std=c++23 -Wall -Wextra -Werror -fsyntax-only -I. -x c++ -

# The commit that set this version follows the last release. A shallow clone may not have that one.
versioned=$(git log -1 --format=%H -G'^project\(nines VERSION' -- CMakeLists.txt)
if [ $# -gt 0 ]; then
  [ "$1" = --all ] || cpp_files=("$@")
elif released=$(git rev-parse --quiet --verify "$versioned^"); then
  mapfile -t cpp_files < <(git diff --name-only --diff-filter=d "$released" -- '*.cpp' '*.hpp' &&
    git ls-files --others --exclude-standard -- '*.cpp' '*.hpp')
fi
quietly "configuring" cmake -B build/lint -G Ninja -DCMAKE_CXX_COMPILER=clang++-22 \
  -DCMAKE_BUILD_TYPE=Release -DCMAKE_UNITY_BUILD=ON -DNINES_UNIT_SCALE=5 -DNINES_FUZZ=ON \
  -DNINES_WERROR=ON
scripts/lint_cpp.py build/lint "${cpp_files[@]}"
