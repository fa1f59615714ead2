#!/usr/bin/env python3
"""Compares the output for generated inputs with the digests in generated_inputs.txt. The inputs are edited
topologies, configurations, tables, studies, command lines and GUI sessions.

    tests/snapshots/generated_inputs.py PROGRAM [NAME…]           compares, and exits with 1 if something differs
    tests/snapshots/generated_inputs.py PROGRAM --record [NAME…]  records new wording; --record-figures: figures too
    tests/snapshots/generated_inputs.py PROGRAM --against OTHER   every line that two programs print differently
    tests/snapshots/generated_inputs.py PROGRAM --show NAME…      the commands, and what they print

A NAME is a grammar of grammars/ ("tables") or one of its cases ("tables/17"). The rule `case` of a grammar
makes a script for bash, which runs in a folder of its own; `in` leads to inputs/. The rule `cases` is their
number, or names the topologies of which each has one: as t.yaml, and changed as changed-1.yaml and so on.
"""
import argparse
import concurrent.futures
import difflib
import functools
import os
import pathlib
import re
import sys
import tempfile

import output_cache
from commands import printed
from digests import add_part_option, add_record_options, digest, may_record, part_of
from grammar import Luck, Rules, rules_in, text_of
from results import HERE, SOURCE, texts_of_topologies
from yaml_edits import changed

RECORDED = HERE / "generated_inputs.txt"
CHANGED = 12  # copies of a topology
REPORTED = 3  # mismatches that are explained in full
RECORDED_QT = "6.4"  # the cases of the window record pixel positions, which differ between versions
PRINT_EXIT_CODES = "trap 'echo exit code $?' ERR; "
# No input excuses these.
BROKEN = re.compile(r"Segmentation fault|Aborted|terminate called|CHECK\(|command not found|: syntax error|Traceback|"
                    r"out of memory|basic_string|std::|map::at|vector::|\bstod\b|\bsto[il]\b|bad_variant|bad optional|\bnan\b")


@functools.cache
def grammars() -> dict[str, Rules]:
    return {path.stem: rules_in(path) for path in sorted((HERE / "grammars").glob("*.txt"))}


@functools.cache
def topologies(which: str) -> dict[str, str]:
    if which == "recorded topologies":
        return texts_of_topologies()
    small = [path for path in sorted((SOURCE / "tests" / "topologies" / "bad").glob("*.yaml")) if path.stat().st_size < 4096]
    return {path.stem: path.read_text(encoding="utf-8", errors="replace") for path in small}


def cases() -> list[str]:
    return [f"{family}/{name}" for family, rules in grammars().items() for which in rules["cases"]
            for name in (range(1, int(which) + 1) if which.isdigit() else topologies(which))]


def inputs_of(case: str) -> dict[str, str]:
    """Returns the case's "script", and its topologies by file name."""
    family, name = case.split("/")
    rules, luck = grammars()[family], Luck(case)
    inputs = {"script": text_of(rules, "case", luck)}
    if not rules["cases"][0].isdigit():
        text = inputs["t.yaml"] = topologies(rules["cases"][0])[name]
        for number in range(CHANGED if "changed-" in inputs["script"] else 0):
            other = changed(changed(text, luck) if number % 3 == 2 else text, luck)
            inputs[f"changed-{number + 1}.yaml"] = other
    return inputs


def said_of(program: str, case: str) -> str:
    """The script of a case, and what it prints."""
    files = inputs_of(case)
    script = files.pop("script")
    with tempfile.TemporaryDirectory() as folder:
        os.symlink(HERE / "inputs", f"{folder}/in")
        for name, text in files.items():
            pathlib.Path(folder, name).write_text(text, encoding="utf-8")
        return f"{script}\n----\n{printed(program, PRINT_EXIT_CODES + script, folder)}".replace(folder, "~")


def report(case: str, recorded_digest: str | None, text: str) -> str:
    """Explains a mismatch. An edited topology is shown as its diff from t.yaml."""
    inputs = inputs_of(case)
    for name in (name for name in inputs if name.startswith("changed-")):
        diff = difflib.unified_diff(inputs["t.yaml"].splitlines(), inputs[name].splitlines(), lineterm="", n=0)
        inputs[name] = "\n".join(list(diff)[2:])
    return output_cache.explain(case, recorded_digest, inputs, text.split("\n----\n", 1)[1])


def recorded() -> dict[str, str]:
    """The digests by case. A line is a grammar, and some of its cases."""
    lines = [line.split() for line in RECORDED.read_text(encoding="utf-8").splitlines()]
    return {f"{family}/{pair.split('=')[0]}": pair.split("=")[1] for family, *pairs in lines for pair in pairs}


def record(digests: dict[str, str]) -> None:
    lines = []
    for family in grammars():
        pairs = [f"{case.split('/')[1]}={digests.get(case)}" for case in cases() if case.startswith(family + "/")]
        lines += [" ".join([family, *pairs[at:at + 10]]) for at in range(0, len(pairs), 10)]
    RECORDED.write_text("\n".join(lines) + "\n", encoding="utf-8")


def uses_another_qt(program: str) -> bool:
    library = printed(program, "realpath $(ldd $(command -v nines_driven) | grep -o '/.*libQt6Core[^ ]*')", ".")
    version = re.search(r"libQt6Core\.so\.(\d+\.\d+)", library)
    return version is not None and version[1] != RECORDED_QT


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("names", nargs="*")
    add_record_options(parser)
    add_part_option(parser)
    parser.add_argument("--show", action="store_true")
    parser.add_argument("--against", metavar="OTHER")
    asked = parser.parse_intermixed_args()
    chosen = [case for case in cases() if not asked.names or case in asked.names or case.split("/")[0] in asked.names]
    chosen = part_of(chosen, asked.part)
    with concurrent.futures.ProcessPoolExecutor(os.cpu_count()) as pool:
        def said_by(program: str) -> dict[str, str]:
            return dict(zip(chosen, pool.map(functools.partial(said_of, program), chosen, chunksize=4)))
        now = said_by(asked.program)
        before = said_by(asked.against) if asked.against else {}
    broken = [f"{case}: {line}" for case, text in now.items() for line in text.split("\n----\n", 1)[1].splitlines()
              if BROKEN.search(line)]
    if not before and uses_another_qt(asked.program):
        print(f"not Qt {RECORDED_QT}: the cases of the window were checked for faults, but not compared")
        chosen = [case for case in chosen if not case.startswith("window-")]
    digests = {case: digest(now[case]) for case in chosen}
    if asked.show:
        print("\n".join(f"==== {case}\n{text}" for case, text in now.items()))
    elif not before and not broken and may_record(asked.record, recorded(), digests):
        record({**recorded(), **digests})
    expected = {case: digest(text) for case, text in before.items()} or recorded()
    differ = [case for case in chosen if digests[case] != expected.get(case)]
    for case in differ if before else []:
        print("\n".join(difflib.unified_diff(before[case].splitlines(), now[case].splitlines(), case, case, "", "", 0)))
    if not before:
        for case in set(chosen) - set(differ):
            output_cache.save(case, digests[case], now[case].split("\n----\n", 1)[1])
        for case in differ[:REPORTED]:
            print(report(case, expected.get(case), now[case]))
        if differ[REPORTED:]:
            print(f"also changed (name a case to see it): {' '.join(differ[REPORTED:REPORTED + 40])}")
    print("\n".join([*broken, f"{len(chosen)} cases, {len(differ)} differ, {len(broken)} lines tell of a fault"]))
    return int(bool(differ or broken or not chosen))


if __name__ == "__main__":
    sys.exit(main())
