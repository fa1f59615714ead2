#!/usr/bin/env python3
"""Checks that a failing snapshot test prints its input and a diff: failure_report_test.py NINES"""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from digests import digest, may_record

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()


class FailureReport(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def changed_program(self, sed_script):
        """Returns a `nines` whose output is edited by sed."""
        program = self.folder / "nines"
        program.write_text(f"#!/bin/bash\nset -o pipefail\n'{PROGRAM}' \"$@\" 2>&1 | "
                           f"sed -E '{sed_script}'\n")
        program.chmod(0o755)
        return program

    def run_script(self, script, program, case, exit_code):
        done = subprocess.run([HERE / script, program, case], capture_output=True, text=True,
                              env={**os.environ, "XDG_CACHE_HOME": str(self.folder / "cache")})
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def test_result_shows_the_topology_and_the_changed_value(self):
        self.run_script("results.py", PROGRAM, "active-active", 0)
        changed = self.changed_program(r's/"seed": *1\b/"seed": 2/')
        report = self.run_script("results.py", changed, "active-active", 1)
        self.assertIn("policy: active_active", report)
        self.assertRegex(report, r"(?m)^-(.*seed) 1\n\+\1 2$")

    def test_recording_a_new_wording_does_not_record_a_changed_figure(self):
        old = {"case": digest("web-1 is down +5 min a year\nexit code 1")}
        reworded = "Yearly downtime of web-1: +5\n  min\nexit code 1"
        self.assertTrue(may_record("wording", old, {"case": digest(reworded)}))
        for before, after in (("5", "6"), ("min", "h"), ("+", "−"), ("code 1", "code 2")):
            new = {"case": digest(reworded.replace(before, after))}
            self.assertFalse(may_record("wording", old, new), after)
            self.assertTrue(may_record("figures", old, new))


if __name__ == "__main__":
    unittest.main()
