#!/usr/bin/env bash
# Runs the linters on the whole tree: ./scripts/lint.sh [FILE…]
# With C++ files as arguments, clang-tidy checks only the translation units that include them.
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

if [ $# -gt 0 ]; then cpp_files=("$@"); fi
quietly "configuring" cmake -B build/lint -G Ninja -DCMAKE_CXX_COMPILER=clang++ \
  -DCMAKE_BUILD_TYPE=Release -DCMAKE_UNITY_BUILD=ON -DNINES_UNIT_SCALE=5 -DNINES_FUZZ=ON \
  -DNINES_WERROR=ON
scripts/lint_cpp.py build/lint "${cpp_files[@]}"
