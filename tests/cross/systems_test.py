#!/usr/bin/env python3
"""Compares the releases for Windows and Arm with PROGRAM: systems_test.py SOURCE PROGRAM [TEST…]

They run under Wine and qemu. `test.sh --long systems` builds them first.
"""
import csv
import itertools
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE, PROGRAM = (Path(path).resolve() for path in sys.argv[1:3])
BUILD = SOURCE / "build"
FOLDER = tempfile.TemporaryDirectory()
WORK = Path(FOLDER.name)
STUDY = str(SOURCE / "tests/studies/files/kill.yaml")
QEMU = ["qemu-aarch64", "-L", BUILD / "cross/toolchain/aarch64-conda-linux-gnu/sysroot"]
os.environ.update(WINEPREFIX=str(BUILD / "cross/wine"), WINEDEBUG="-all", LC_ALL="C.UTF-8")
COMMANDS = {"linux": [PROGRAM]}


def output_of(*command):
    result = subprocess.run(command, cwd=WORK, capture_output=True, encoding="utf-8",
                            stdin=subprocess.DEVNULL)
    assert result.returncode == 0, (command, result.stdout[-3000:], result.stderr[-3000:])
    return result.stdout


def nines(system, *arguments):
    return output_of(*COMMANDS[system], *arguments)


def setUpModule():
    version = nines("linux", "--version").split()[1]
    windows = f"nines-{version}-windows-x86_64"
    shutil.unpack_archive(BUILD / f"dist/{windows}.zip", WORK)
    output_of("dpkg-deb", "--extract", BUILD / f"dist/nines_{version}_arm64.deb", "arm")
    COMMANDS["windows"] = ["wine", WORK / windows / "nines.exe"]
    COMMANDS["arm"] = [*QEMU, WORK / "arm/usr/bin/nines"]


def estimates(table):
    """Returns value, low and high, by the design, the subject and the measure."""
    return {(row.get("design"), row["subject"], row["measure"]):
            [float(row[column] or row["value"] or "inf") for column in ("value", "low", "high")]
            for row in csv.DictReader(table.splitlines())}


def export(system, store):
    return estimates(nines(system, "study", "export", store, "--table"))


class Systems(unittest.TestCase):
    def assert_equal_but_for_rounding(self, actual, expected):
        self.assertTrue(expected)
        self.assertEqual(actual.keys(), expected.keys())
        for key, figures in expected.items():
            for a, b in zip(actual[key], figures):
                self.assertAlmostEqual(a, b, delta=1e-9 * abs(b), msg=key)

    def test_engine_and_stores_on_windows(self):
        print(output_of("wine", BUILD / "windows/tests/cross/cross_tests.exe", "--gtest_brief=1"))

    def test_engine_and_stores_on_arm(self):
        print(output_of(*QEMU, BUILD / "arm/tests/cross/cross_tests", "--gtest_brief=1"))

    def test_twenty_examples_agree_within_their_intervals(self):
        examples = sorted(path.stem for path in (SOURCE / "topologies/library").glob("*.yaml"))
        for name in examples[::len(examples) // 20][:20]:
            expected = estimates(nines("linux", "run", name, "--table"))
            for system in ("windows", "arm"):
                with self.subTest(name=name, system=system):
                    actual = estimates(nines(system, "run", name, "--table"))
                    self.assertEqual(actual.keys(), expected.keys())
                    for key, (value, low, high) in expected.items():
                        if actual[key][0] != value:
                            rounding = 1e-9 * abs(value)
                            self.assertTrue(low - rounding <= actual[key][0] <= high + rounding,
                                            (key, actual[key], expected[key]))

    def test_a_store_exports_the_same_figures_everywhere(self):
        for writer in COMMANDS:
            nines(writer, "study", "run", STUDY, "--store", f"{writer}.db")
            expected = export(writer, f"{writer}.db")
            for reader in COMMANDS.keys() - {writer}:
                with self.subTest(writer=writer, reader=reader):
                    self.assert_equal_but_for_rounding(export(reader, f"{writer}.db"), expected)

    def test_shards_of_three_systems_merge_on_each(self):
        nines("linux", "study", "run", STUDY, "--store", "whole.db")
        shards = [f"part-{system}.db" for system in COMMANDS]
        for number, system, shard in zip(itertools.count(1), COMMANDS, shards):
            nines(system, "study", "run", STUDY, "--store", shard, "--shard", f"{number}/3")
        for system in COMMANDS:
            with self.subTest(system=system):
                # On Windows, the program expands wildcards, because the shells do not.
                names = ["part-*.db"] if system == "windows" else shards
                nines(system, "study", "merge", f"merged-{system}.db", *names)
                self.assert_equal_but_for_rounding(export(system, f"merged-{system}.db"),
                                                   export("linux", "whole.db"))


unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
