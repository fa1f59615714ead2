#!/usr/bin/env python3
"""Checks that no generated input crashes nines. The inputs are edited topologies, configurations, tables,
studies, command lines and GUI sessions. Without a NAME or NINES_LONG=1, it takes every seventh.

    tests/snapshots/generated_inputs.py PROGRAM [NAME…]           exits with 1 if a line tells of a fault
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

from commands import printed
from grammar import Luck, Rules, rules_in, text_of
from results import HERE, SOURCE, texts_of_topologies
from yaml_edits import changed

CHANGED = 12  # copies of a topology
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


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--show", action="store_true")
    parser.add_argument("--against", metavar="OTHER")
    asked = parser.parse_intermixed_args()
    chosen = [case for case in cases() if not asked.names or case in asked.names or case.split("/")[0] in asked.names]
    chosen = chosen[::1 if asked.names or asked.against or "NINES_LONG" in os.environ else 7]
    with concurrent.futures.ProcessPoolExecutor(os.cpu_count()) as pool:
        def said_by(program: str) -> dict[str, str]:
            return dict(zip(chosen, pool.map(functools.partial(said_of, program), chosen, chunksize=4)))
        now = said_by(asked.program)
        before = said_by(asked.against) if asked.against else {}
    broken = [f"{case}: {line}" for case, text in now.items() for line in text.split("\n----\n", 1)[1].splitlines()
              if BROKEN.search(line)]
    if asked.show:
        print("\n".join(f"==== {case}\n{text}" for case, text in now.items()))
    differ = [case for case in before if before[case] != now[case]]
    for case in differ:
        print("\n".join(difflib.unified_diff(before[case].splitlines(), now[case].splitlines(), case, case, "", "", 0)))
    print("\n".join([*broken, f"{len(chosen)} cases, {len(differ)} differ, {len(broken)} lines tell of a fault"]))
    return int(bool(differ or broken or not chosen))


if __name__ == "__main__":
    sys.exit(main())
