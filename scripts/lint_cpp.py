#!/usr/bin/env python3
"""Runs clang-tidy on C++ files: lint_cpp.py BUILD_DIRECTORY FILE...

It checks the files together that a unity build compiles together, so shared headers are parsed
once for many files. A header that none of them includes is checked by itself. A unit that
passed is not checked again, in any clone, until its flags, the checks or a file it reads change.
"""
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "nines" / "lint"
TESTS_PER_UNIT = 50
WINDOWS_FLAGS = ["--target=x86_64-w64-mingw32", "-std=c++23", f"-I{ROOT}"]


@dataclass
class Unit:
    """A translation unit."""

    source: Path
    flags: list[str]
    inputs: list[Path]  # the source, and every file that it includes directly or indirectly


def read_unit(source: Path, flags: list[str]) -> Unit:
    """Asks the preprocessor what `source` includes. If that fails, clang-tidy will say why."""
    result = subprocess.run(["clang++-22", *flags, "-M", str(source)],
                            capture_output=True, text=True)
    paths = shlex.split(result.stdout.replace("\\\n", " "))[1:]
    return Unit(source, flags, [Path(path).resolve() for path in paths] or [source])


def write_includes(source: Path, paths: list[Path]) -> None:
    """Writes a source file that includes `paths`, which may be .cpp files."""
    source.write_text("".join(f'#include "{path}"  // NOLINT(bugprone-suspicious-include)\n'
                              for path in paths))


def list_sources(build: Path, files: set[Path]) -> list[tuple[Path, list[str]]]:
    """Returns the source and flags of each unit of the build, with only `files` in it.

    The headers of a unit take longer than most tests, so test programs with the same flags share
    units. Each test file has its own namespace.
    """
    sources = []
    tests: dict[tuple[str, ...], list[Path]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        source = Path(entry["file"])
        arguments = shlex.split(entry["command"])
        flags = arguments[1:arguments.index("-o")]
        if source.parent.name == "Unity":
            names = re.findall(r'^#include "(.*)"', source.read_text(), re.MULTILINE)
            paths = [path for path in map(Path, names) if path in files]
            if all(path.name.endswith("_test.cpp") for path in paths):
                tests.setdefault(tuple(flags), []).extend(paths)
                continue
            source = source.with_suffix(".lint.cpp")
            write_includes(source, paths)
        elif source not in files:
            continue
        sources.append((source, flags))
    for test_flags, paths in tests.items():
        paths.sort()
        for start in range(0, len(paths), TESTS_PER_UNIT):
            source = build / f"tests_{len(sources)}.cpp"
            write_includes(source, paths[start:start + TESTS_PER_UNIT])
            sources.append((source, list(test_flags)))
    return sources


def flags_of_gui_tests(build: Path) -> list[str]:
    """Returns flags with which any header compiles, because those tests use every library."""
    entries = json.loads((build / "compile_commands.json").read_text())
    arguments = shlex.split(next(e["command"] for e in entries if "/gui_tests.dir/" in e["file"]))
    return arguments[1:arguments.index("-o")]


@cache
def portable_digest(path: Path) -> str:
    """Hashes the name and contents of a file, without the location of the clone."""
    data = bytes(path) + b"\0" + path.read_bytes()
    return hashlib.sha256(data.replace(bytes(ROOT), b"")).hexdigest()


@cache
def clang_tidy_version() -> str:
    return subprocess.check_output(["clang-tidy-22", "--version"], text=True)


def cache_entry(unit: Unit) -> Path:
    """Returns the file whose existence records that the unit, as it is now, has passed."""
    files = [ROOT / ".clang-tidy", Path(__file__).resolve(), *unit.inputs]
    parts = [clang_tidy_version(), *unit.flags, *map(portable_digest, files)]
    return CACHE / hashlib.sha256("\n".join(parts).replace(str(ROOT), "").encode()).hexdigest()


def check(unit: Unit) -> bool:
    """Runs clang-tidy, prints its findings, and returns whether there were none."""
    entry = cache_entry(unit)
    command = ["clang-tidy-22", "--quiet", f"--config-file={ROOT / '.clang-tidy'}",
               str(unit.source), "--", *unit.flags]
    result = subprocess.run(command, capture_output=True, text=True)
    if result.returncode == 0:
        entry.touch()
    else:
        print(result.stdout or result.stderr, flush=True)
    return result.returncode == 0


def main() -> int:
    build, *names = sys.argv[1:]
    files = {Path(name).resolve() for name in names}
    sources = list_sources(Path(build).resolve(), files)
    os.environ["GLIBC_TUNABLES"] = "glibc.malloc.hugetlb=1"  # see build_resources.cmake
    CACHE.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        units = list(pool.map(lambda source: read_unit(*source), sources))
        covered = {path for unit in units for path in unit.inputs}
        for number, path in enumerate(sorted(files - covered)):
            source = Path(build).resolve() / f"uncovered_{number}.cpp"
            write_includes(source, [path])
            is_for_windows = path.parent == ROOT / "engine/platform/windows"
            flags = WINDOWS_FLAGS if is_for_windows else flags_of_gui_tests(Path(build))
            units.append(read_unit(source, flags))
        pending = [unit for unit in units if not cache_entry(unit).exists()]
        # Start the largest first, so that no core waits at the end.
        pending.sort(key=lambda unit: len(unit.inputs), reverse=True)
        failures = 0
        for done, passed in enumerate(pool.map(check, pending), start=1):
            failures += not passed
            if done % 10 == 0:
                print(f"  clang-tidy: {done} of {len(pending)} units", file=sys.stderr, flush=True)
    print(f"clang-tidy: {len(files)} files in {len(units)} units; "
          f"{len(units) - len(pending)} units passed before, {failures} have findings")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
