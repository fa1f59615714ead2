#!/usr/bin/env python3
"""Compares the output of whole commands with commands.txt, line by line: an imported topology, a fitted
distribution, a plan, an export, the text of a result.

    tests/snapshots/commands.py PROGRAM            compares, and exits with 1 if something differs
    tests/snapshots/commands.py PROGRAM --record   records new commands and wording; --record-figures: figures too

The commands run one after the other in a folder with the files of inputs/.
"""
import argparse
import difflib
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from digests import add_record_options, digest, may_record

HERE = pathlib.Path(__file__).resolve().parent
SAID = HERE / "commands.txt"
VERSION = re.search(r"nines VERSION (\S+)", (HERE.parents[1] / "CMakeLists.txt").read_text())[1]
# How long something took is another each time.
TOOK = re.compile(r"(?<=\S)   (\x1b\[2m)?\d+\.\d s(\x1b\[0m)?$|(?<=  ) in [\d.]+ m?s$|(,|(?<=runs)) in [\d.]+ m?s",
                  re.MULTILINE)


def six_digits(number: re.Match[str]) -> str:
    """More depend on the compiler. Nines do not count: 99.9999999 is not 100."""
    nines = re.match(r"(0\.99|99\.)999*", number[0])
    return f"{float(number[0]):.{min(6 + (nines[0].count('9') if nines else 0), 12)}g}"


def printed(program: str, script: str, folder: str) -> str:
    """What a script prints, and its exit code if that is not 0. It finds the programs of the same build."""
    build = pathlib.Path(program).absolute().parent
    path = os.pathsep.join([str(build), str(build.parent / "gui"), str(build.parent / "tests"), os.environ["PATH"]])
    done = subprocess.run(["bash", "-c", script], cwd=folder, env={**os.environ, "PATH": path}, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    code = f"exit code {done.returncode}\n" if done.returncode else ""
    text = re.sub(r"\d+\.\d{7,}(e-\d+)?", six_digits, TOOK.sub("", done.stdout))
    text = re.sub(r" \(commit [\w-]+\)", "", text)
    text = re.sub(rf"(?<![\d.]){re.escape(VERSION)}(?!\.?\d)", "VERSION", text)
    text = re.sub(r"not in range \[(\d+) - (\d+)\]", r"not in range \1 to \2", text)  # newer CLI11
    return f"{text.rstrip()}\n{code}"


def said(program: str, command: str, folder: str) -> str:
    return f"$ {command}\n{printed(program, command, folder)}\n"


def digests_in(text: str) -> dict[str, str]:
    """By numbered command. A new command has no output yet, and so no digest."""
    entries = [entry.partition("\n") for entry in re.split(r"^\$ ", text, flags=re.MULTILINE)]
    return {f"{i}: {command}": digest(output) for i, (command, _, output) in enumerate(entries) if output.strip()}


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    add_record_options(parser)
    asked = parser.parse_args()
    expected = SAID.read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(HERE / "inputs", folder, dirs_exist_ok=True)
        now = "".join(said(asked.program, command, folder)
                      for command in re.findall(r"^\$ (.*)$", expected, re.MULTILINE))
    if may_record(asked.record, digests_in(expected), digests_in(now)):
        SAID.write_text(now, encoding="utf-8")
    elif now != expected:
        for old, new in zip(*(re.split(r"^(?=\$ )", text, flags=re.MULTILINE) for text in (expected, now))):
            if diff := list(difflib.unified_diff(old.splitlines(), new.splitlines(), lineterm="", n=2)):
                print("\n".join([old.split("\n")[0], "---- diff (- recorded, + now)", *diff[2:]]))
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
