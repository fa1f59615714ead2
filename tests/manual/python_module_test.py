#!/usr/bin/python3
"""The Python module gives the figures of the command line: python_module_test.py BUILD"""
import csv
import io
import pathlib
import subprocess
import sys

STUDIES = pathlib.Path(sys.argv[1]).resolve() / "studies"
sys.path.insert(0, str(STUDIES / "python"))
import nines  # noqa: E402


def check(name, runs):
    """Compares all figures of a run, to the last digit."""
    command = [STUDIES / "nines", "run", name, "--seed", "3", "--table"]
    printed = subprocess.check_output(command + (["--runs", str(runs)] if runs else []), text=True)
    expected = list(csv.reader(io.StringIO(printed)))[1:]
    table = nines.load(name).run(runs=runs, seed=3).table()
    rows = list(zip(*(table[key] for key in ("subject", "measure", "value", "low", "high"))))
    assert len(rows) == len(expected) > 15, (len(rows), len(expected))
    for ours, theirs in zip(rows, expected):
        numbers = [abs(float(x)) if x else float("inf") for x in theirs[2:]]
        assert [*ours[:2], *map(abs, ours[2:])] == [*theirs[:2], *numbers], (ours, theirs)


check("web-shop-in-use", 1280)
check("etcd-three", None)
check("three-of-everything", None)
