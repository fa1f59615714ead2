#!/usr/bin/env python3
"""Puts small mistakes into the code, and tells which of them the tests notice.

    tests/mutation/mutation_test.py [--from FILE] [--check] [PART OF A TITLE OR OF A FILE'S NAME…]

The mistakes stand in mutations.txt. All of them are built into one copy of the sources, build/mistakes, each
behind a switch. Every command that has recorded figures, a text or a digest, and every test that takes no
longer than seconds, then looks at all mistakes at once. Where it fails, they are halved until one is left:
that is noticed if the test fails with it alone, and passes without. What has noticed a mistake looks first
the next time. Exits with 1 if fewer than 95 % are noticed.

The test mutation.patches_apply fails if a patch no longer applies.
"""
import argparse
import collections
import concurrent.futures
import contextlib
import json
import multiprocessing
import os
import pathlib
import re
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from typing import NamedTuple

from switches import switched

SOURCE = pathlib.Path(__file__).resolve().parents[2]
COPY = SOURCE / "build" / "mutation"
sys.path.append(str(SOURCE / "tests" / "snapshots"))
import results as figures  # noqa: E402
import commands as said  # noqa: E402
import generated_inputs as varied  # noqa: E402

FLOORS = ("engine", "models", "topologies", "studies", "gui")
# Which tests of which programs look: those that take seconds.
SUITES = {
    "engine_tests": "*", "solver_tests": "*",
    "models_tests": "-Generated*:Textbook*:ReplicationExact*:*SimulationAgreesWithTheMarkovChain*:HealthCheckDelay*", "exact_tests": "-Bdd*",
    "topologies_tests": "*", "study_tests": "-Docs*",
    "estimate_tests": "-*/LibraryTopologySimulation.*:Library/*:*TheLibrary*:Robustness*:Memory*:*Cover*:Undersampled*:InputUncertainty*:Dormancy*",
    "cli_tests": "*", "lesson_tests": "*", "purchase_tests": "*", "editing_tests": "*",
    "gui_tests": "-SimulationRun*:GuiCommandLine*",
}
ENOUGH = 0.95
LONGEST_S = 60.0  # for a test of which it is not known how long it takes
QUICK_S = 8.0  # tests with a longer limit find out which mistake they have met only after all others
NOTICED = COPY / "noticed.json"  # by title: what noticed it the last time
WHOLE = "all of"  # a script of tests/snapshots, of which the parts may not show what the whole does

Lines = list[tuple[str, str]]  # "-" goes, "+" comes, " " stays


class Mistake(NamedTuple):
    title: str
    file: str
    text: str  # the whole file, with the mistake


class StalePatch(Exception):
    """The lines of a patch are no longer found exactly once in the sources."""


class Look:
    """Something that says whether all is as it should be: a recorded answer, a recorded text, a test."""

    def __init__(self, kind: str, name: str, expected: str = "", folder: str = "") -> None:
        self.kind, self.name, self.expected, self.folder = kind, name, expected, folder
        self.works: bool | None = None  # without a mistake
        self.limit_s = LONGEST_S * (4 if kind == WHOLE else 1)

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"

    def finds_all_right(self) -> bool:
        program = str(COPY / "build" / "studies" / "nines")
        if self.kind == "figures":
            name, command = self.name.split(" | ")
            file = pathlib.Path(self.folder, f"{name}.yaml")
            return figures.line((name, command.split()), figures.figures(program, command.split(), file)) == self.expected
        if self.kind == "varied":
            return varied.digest(varied.said_of(program, self.name)) == self.expected
        if self.kind == WHOLE:
            command = [COPY / "tests" / "snapshots" / self.name, program]
            return subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode == 0
        if self.kind == "said":
            with tempfile.TemporaryDirectory() as folder:
                shutil.copytree(self.folder, folder, dirs_exist_ok=True)
                return said.said(program, self.name, folder) == self.expected
        command = [COPY / "build" / "tests" / self.kind, f"--gtest_filter={self.name}"]
        return subprocess.run(command, cwd=COPY / "build" / "tests", stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL, check=False).returncode == 0


def written(file: pathlib.Path) -> list[tuple[str, Lines]]:
    """Each mistake as a title and its lines, with what stands before them."""
    found: list[tuple[str, Lines]] = []
    for line in file.read_text(encoding="utf-8").splitlines():
        if line.startswith("= "):
            found.append((line[2:], []))
        elif line and line[0] in "-+ " and found:
            found[-1][1].append((line[0], line[1:].strip()))
    return found


def made(title: str, lines: Lines, texts: dict[str, list[str]]) -> Mistake:
    there = [text for sign, text in lines if sign != "+"]
    places = [(name, i) for name, text in texts.items() for i in range(len(text))
              if text[i].strip() == there[0] and [line.strip() for line in text[i:i + len(there)]] == there]
    if len(places) != 1:
        raise StalePatch(f"stale patch, matches {len(places)} places: {title}\n    {there[0]}")
    name, at = places[0]
    old = iter(texts[name][at:at + len(there)])
    indent = re.match(" *", texts[name][at])[0]
    new = []
    for sign, line in lines:
        kept = indent + line if sign == "+" else next(old)
        if sign != "-":
            new.append(kept)
    return Mistake(title, name, "\n".join([*texts[name][:at], *new, *texts[name][at + len(there):]]))


def apply_patches(patches: list[tuple[str, Lines]], texts: dict[str, list[str]]) -> list[Mistake]:
    """Returns the patches that still apply, and prints the stale ones."""
    files_by_line = collections.defaultdict(set)
    for name, text in texts.items():
        for line in text:
            files_by_line[line.strip()].add(name)
    applied = []
    for title, lines in patches:
        first = next(text for sign, text in lines if sign != "+")
        try:
            applied.append(made(title, lines, {name: texts[name] for name in files_by_line[first]}))
        except StalePatch as stale:
            print(stale)
    return applied


def copy_with(mistakes: list[Mistake], names: list[str]) -> list[set[int]]:
    """Copies the sources; what has not changed keeps its time, and is not built again. Gives the mistakes of
    each function."""
    functions: list[set[int]] = []
    for path in (path for top in {name.split("/")[0] for name in names} for path in (COPY / top).rglob("*")):
        if path.is_file() and str(path.relative_to(COPY)) not in names:
            path.unlink()  # what is no longer there would be built, too
    for name in names:
        text = (SOURCE / name).read_bytes()
        if wrong := [(number, one.text) for number, one in enumerate(mistakes) if one.file == name]:
            with_switches, by_function = switched(text.decode(), wrong)
            functions += by_function
            for number in sorted({number for number, _ in wrong}.difference(*by_function)):
                print(f"left out, as it is outside of functions: {mistakes[number].title} ({name})")
            text = with_switches.encode()
        to = COPY / name
        if not to.exists() or to.read_bytes() != text:
            to.parent.mkdir(parents=True, exist_ok=True)
            to.write_bytes(text)
            to.chmod((SOURCE / name).stat().st_mode)
    return functions


def build(mistakes: list[Mistake]) -> None:
    flags = f"-w -Wno-error -include {COPY}/tests/mutation/switches.hpp"
    for command in (["cmake", "-B", "build", "-G", "Ninja", "-DCMAKE_CXX_FLAGS_RELEASE=-O1", f"-DCMAKE_CXX_FLAGS={flags}",
                     "-DCMAKE_UNITY_BUILD_BATCH_SIZE=12", "-DNINES_BENCHMARKS=OFF", "-DNINES_PYTHON=OFF"],
                    ["cmake", "--build", "build", "--target", "nines", "nines-figures", "nines_driven", *SUITES, "--", "-k", "0"]):
        done = subprocess.run(command, cwd=COPY, capture_output=True, text=True, check=False)
        if done.returncode == 0:
            continue
        for name, line, what in sorted(set(re.findall(r"^(\S+?):(\d+):\d+: error: (.*)", done.stdout, re.MULTILINE))):
            before = "\n".join((COPY / "build" / name).read_text(encoding="utf-8").split("\n")[:int(line)])
            number = re.findall(r"mutants::is_enabled\((\d+)\)", before)[-1:]
            print(f"{name}:{line}: {what}: {mistakes[int(number[0])].title if number else 'no mistake is near'}")
        sys.exit(done.stdout[-2000:] + done.stderr if "error: " not in done.stdout else 1)


def looks(folder: pathlib.Path) -> list[Look]:
    """All that can look, with the files that it needs below a folder."""
    files = figures.topologies(folder)
    found = [Look("figures", key, line, str(files[key.split(" | ")[0]].parent)) for key, line in figures.recorded().items()]
    found += [Look("varied", case, digest) for case, digest in varied.recorded().items()]
    found += [Look(WHOLE, "commands.py"), Look(WHOLE, "equivalent_inputs.py")]
    # One command at a time begins with what those before it have left.
    before = folder / "0"
    shutil.copytree(SOURCE / "tests" / "snapshots" / "inputs", before)
    for number, text in enumerate(re.split(r"^(?=\$ )", said.SAID.read_text(encoding="utf-8"), flags=re.MULTILINE)[1:]):
        command = text[2:].split("\n")[0]
        found.append(Look("said", command, text, str(before)))
        after = folder / str(number + 1)
        shutil.copytree(before, after)
        said.said(str(COPY / "build" / "studies" / "nines"), command, str(after))
        before = after
    for program, which in SUITES.items():
        listed = subprocess.run([COPY / "build" / "tests" / program, "--gtest_list_tests", f"--gtest_filter={which}"],
                                capture_output=True, text=True, check=True).stdout
        suite = ""
        for line in listed.splitlines():
            name = line.split("#")[0].strip()
            if line.startswith("  "):
                found.append(Look(program, suite + name))
            elif name.endswith("."):
                suite = name
    return found


def look_in(folder: str, look: Look, numbers: set[int]) -> None:
    """In a process of its own: a mistake may go on for ever, or take all of the memory."""
    os.setsid()
    resource.setrlimit(resource.RLIMIT_AS, (8 << 30, 8 << 30))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    tempfile.tempdir = folder
    os.environ.update(NINES_MUTANTS=" ".join(map(str, numbers)), NINES_REACHED=f"{folder}/reached",
                      QT_QPA_PLATFORM="offscreen")
    with contextlib.suppress(ValueError):  # no JSON
        if look.finds_all_right():
            os._exit(0)
    os._exit(1)


def looked(look: Look, numbers: set[int]) -> tuple[bool, set[int]]:
    """Whether all is right with some mistakes, and which of them were made on the way."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        process = multiprocessing.get_context("fork").Process(target=look_in, args=(folder, look, numbers))
        process.start()
        process.join(look.limit_s)
        if process.is_alive():
            with contextlib.suppress(ProcessLookupError):  # it has no group yet, or none any more
                os.killpg(process.pid, signal.SIGKILL)
            process.kill()
        process.join()
        reached = pathlib.Path(folder, "reached")
        return process.exitcode == 0, set(map(int, reached.read_text().split())) if reached.exists() else set()


def works(look: Look) -> bool:
    if look.works is None:
        began = time.monotonic()
        look.works = looked(look, set())[0]
        look.limit_s = 5 * (time.monotonic() - began) + 5
        if not look.works:
            print(f"left out, as it fails without a mistake: {look}", flush=True)
    return look.works


def suspect(look: Look, numbers: set[int]) -> int:
    """One of some mistakes with which, all together, a look fails."""
    while len(numbers) > 1:
        half = set(sorted(numbers)[:len(numbers) // 2])
        right, reached = looked(look, half)
        numbers = numbers - half if right else reached or half
    return min(numbers)


def in_turn(those: list[Look]) -> list[Look]:
    """The order in which to look: all kinds come on at the same pace."""
    by_kind = collections.defaultdict(list)
    for look in those:
        by_kind[look.name.split("/")[0] if look.kind == "varied" else look.kind].append(look)
    due = {look: at / len(kind) for kind in by_kind.values() for at, look in enumerate(kind)}
    return sorted(those, key=lambda look: (look.kind == WHOLE, due[look]))


class Search:
    """Finds what notices each of some mistakes."""

    def __init__(self, chosen: dict[int, Mistake], functions: list[set[int]]) -> None:
        self.left = dict(chosen)
        self.beside = {number: function for function in functions for number in function}
        self.noticed: dict[str, str] = json.loads(NOTICED.read_text()) if NOTICED.exists() else {}
        self.lock = threading.Lock()
        self.patient = False

    def alone(self, look: Look, number: int) -> None:
        if not works(look) or looked(look, {number})[0]:
            return
        with self.lock:
            if one := self.left.pop(number, None):
                self.noticed[one.title] = str(look)
                NOTICED.write_text(json.dumps(self.noticed))
                print(f"{look!s:60.60}  {one.title} ({one.file})", flush=True)

    def together(self, look: Look, numbers: set[int]) -> set[int]:
        """Gives those that the look has still to see: a function makes one mistake at a time."""
        while numbers := {number for number in numbers if number in self.left}:
            right, reached = looked(look, numbers)
            if right:
                return numbers & set().union(*(self.beside[number] for number in reached)) - reached
            if not works(look) or not reached:
                break
            if look.limit_s > QUICK_S and not self.patient:
                return numbers
            number = suspect(look, reached)
            self.alone(look, number)
            numbers.remove(number)
        return set()

    def run(self, those: list[Look], pool: concurrent.futures.Executor) -> None:
        by_name = {str(look): look for look in those}
        before = {number: look for number, one in self.left.items() if (look := by_name.get(self.noticed.get(one.title, "")))}
        list(pool.map(self.alone, before.values(), before))
        to_see = dict.fromkeys(in_turn(those), set(self.left))
        while to_see and self.left:
            print(f"{len(self.left)} mistakes are left, {len(to_see)} tests look", flush=True)
            rest = zip(to_see, pool.map(self.together, to_see, to_see.values()))
            to_see = dict(sorted(((look, numbers) for look, numbers in rest if numbers),
                                 key=lambda one: one[0].limit_s if one[0].works else 0.0))
            self.patient = True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="*", default=[""])
    parser.add_argument("--from", dest="file", type=pathlib.Path, default=SOURCE / "tests" / "mutation" / "mutations.txt")
    parser.add_argument("--check", action="store_true", help="only check that every patch still applies")
    asked = parser.parse_args()
    names = [name for name in subprocess.run(["git", "ls-files", "-co", "--exclude-standard"], cwd=SOURCE,
                                             capture_output=True, text=True, check=True).stdout.splitlines()
             if (SOURCE / name).is_file()]
    texts = {name: (SOURCE / name).read_text(encoding="utf-8").split("\n")
             for name in names if name.endswith((".cpp", ".hpp")) and name.split("/")[0] in FLOORS}
    patches = written(asked.file)
    mistakes = apply_patches(patches, texts)
    if asked.check:
        print(f"{len(mistakes)} of {len(patches)} patches apply")
        return int(len(mistakes) < len(patches))
    functions = copy_with(mistakes, names)
    build(mistakes)
    chosen = {number: one for number, one in enumerate(mistakes)
              if any(part in one.title or part in one.file for part in asked.parts)}
    search = Search(chosen, functions)
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        search.run(looks(pathlib.Path(folder)), pool)
    for one in search.left.values():
        print(f"{'NOT NOTICED':60}  {one.title} ({one.file})")
    noticed = len(chosen) - len(search.left)
    print(f"{noticed} of {len(chosen)} noticed")
    return int(noticed < ENOUGH * len(chosen))


if __name__ == "__main__":
    sys.exit(main())
