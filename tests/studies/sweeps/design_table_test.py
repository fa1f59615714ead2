#!/usr/bin/env python3
"""Tests studies of a table, solved studies and their cost: design_table_test.py PROGRAM"""
import contextlib
import csv
import io
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv[1]).resolve()
TOPOLOGY = """nines: 1
types:
  server: {failures: {crash: {mttf: 100d, mttr: 8h}}}
components:
  web-[1..2]: {type: server}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {through: web}}
"""
FACTORS = """factors:
  repair time: {path: types.server.failures.crash.mttr, unit: h}
  servers: {count: "web-[1..2]"}
"""
CLEAN = "repair time,servers\n1.5,2\n1200,3\n"


def nines(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, check=False)


def exact(repair_h, servers):
    return (repair_h / (2400 + repair_h)) ** servers


def downtime(design):
    return next(e for e in design["estimates"] if e["measure"] == "unavailability")


class DesignTable(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, "/")
        pathlib.Path("t.yaml").write_text(TOPOLOGY)

    def run_table(self, table, *flags, keys="", settings="method: solve", factors=FACTORS):
        """Returns the designs of a new store, or None after an error."""
        pathlib.Path("d.csv").write_bytes(table if isinstance(table, bytes) else table.encode())
        pathlib.Path("s.yaml").write_text(f"nines-study: 1\ntopology: t.yaml\n{factors}{settings}\n"
                                          f"sweep: {{table: {{file: d.csv{keys}}}}}\n")
        if not flags:
            pathlib.Path("s.db").unlink(missing_ok=True)
        self.done = nines("study", "run", "s.yaml", *flags)
        return json.loads(nines("study", "export", "s.db").stdout or "{}").get("designs")

    def test_a_solved_design_has_its_closed_form(self):
        designs = self.run_table(CLEAN)
        for design, inputs in zip(designs, [(1.5, 2), (1200, 3)]):
            self.assertAlmostEqual(downtime(design)["low"] / exact(*inputs), 1)
        self.assertAlmostEqual(designs[1]["differences"][0]["value"], 1 / 27 - exact(1.5, 2))
        self.assertIn("exact steady state", self.done.stdout)

    def test_a_header_may_carry_the_unit(self):
        path = "types.server.failures.crash.mttr"
        factor = f"factors: {{repair: {{path: {path}}}}}\n"
        for header, cell, factors in [(f"{path} (h)", 2, ""), (f"{path} [hours]", 2, ""),
                                      (f"{path}(min)", 120, ""), (f"{path} (SI)", 7200, ""),
                                      (f"{path} (d)", "2h", ""), ("Repair (h)", 2, factor)]:
            designs = self.run_table(f"id,{header}\na,{cell}\n", factors=factors)
            self.assertAlmostEqual(downtime(designs[0])["value"] / exact(2, 2), 1, msg=header)
        rate = self.run_table("id,types.server.failures.crash.repair_rate (1/h)\na,0.5\n",
                              factors="")
        self.assertAlmostEqual(downtime(rate[0])["value"] / exact(2, 2), 1)
        alone = self.run_table("types.server.failures.crash.time_to_repair (h)\n"
                               "exponential(mean=2h)\n", factors="")
        self.assertAlmostEqual(downtime(alone[0])["value"] / exact(2, 2), 1)
        for table, message in [("repair time (d),servers\n1,2\n", "its factor has the unit h"),
                               ("repair time (GB),servers\n1,2\n", "'GB' is not a unit of"),
                               ("repair time,servers (k)\n1,2\n", "'k' is not a unit of")]:
            self.assertIsNone(self.run_table(table))
            self.assertIn(message, self.done.stderr)

    def test_plain_numbers_far_from_the_topology_are_refused(self):
        pathlib.Path("t.yaml").write_text(TOPOLOGY.replace("components:", """\
  base: {part: server-x86}
  rack-server: {like: base}
components:
  db: {type: rack-server}
  dns: {availability: 99.9 %, mttr: 1h}""").replace("through: web", "through: [dns, web, db]"))
        for path, cells, unit in [("types.server.failures.crash.mttf", "73 365", "d"),
                                  ("types.server.failures.crash.mttr", "480 240", "min"),
                                  ("web-1.mttr", "8 4", "h"),
                                  ("types.server.failures.crash.repair_rate", "2 4", "/d"),
                                  ("types.server.failures.crash.failure_rate", "3 5", "/y"),
                                  ("types.base.failures.hardware.mttr", "48 24", "h"),
                                  ("types.base.failures.hardware.mttf", "4 2y", "y"),
                                  ("dns.availability", "99.9 99", "%")]:
            self.assertIsNone(self.run_table(f"id,{path}\n" + "".join(
                f"a,{cell}\n" for cell in cells.split()), factors=""), path)
            self.assertEqual(self.done.returncode, 3)
            self.assertIn(f"'{path} ({unit})'", self.done.stderr)
            self.assertEqual(nines("validate", "s.yaml").returncode, 3)

    def test_plain_numbers_near_the_topology_are_in_si_units(self):
        designs = self.run_table("types.server.failures.crash.mttr\n60\n7200\n9000\n", factors="")
        self.assertAlmostEqual(downtime(designs[1])["value"] / exact(2, 2), 1)

    def test_cells_get_the_warnings_of_a_topology(self):
        for column, cell, warning in [
                ("types.server.cost.buy", "3.000 USD", '"3.000 USD" is read as 3, not 3000'),
                ("types.server.cost.buy (USD)", "3.000", "is read as 3, not 3000"),
                ("types.server.failures.crash.afr", "99.9 %", "chance of a failure within")]:
            self.run_table(f"id,{column}\nquote,{cell}\n", factors="")
            self.assertRegex(self.done.stderr, "d.csv:2:.*warning: .*" + warning)

    def test_ranks_with_different_commands_are_refused(self):
        self.run_table(CLEAN)
        for folder in "ab":
            os.mkdir(folder)
            for name in ("s.yaml", "t.yaml", "d.csv"):
                shutil.copy(name, folder)
        run = [PROGRAM, "study", "run", "s.yaml"]
        for first, second in [([*run, "--store", "a/s.db"], [*run, "--store", "b/s.db"]),
                              (["-wdir", "a", *run], ["-wdir", "b", *run])]:
            done = subprocess.run(["mpirun", "--allow-run-as-root", "--oversubscribe", "-n", "1",
                                   *first, ":", "-n", "1", *second],
                                  capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 2, done.stderr)
            self.assertIn("rank 1 has other arguments or files", done.stderr)
            self.assertEqual(list(pathlib.Path().glob("*/s.db")), [])

    def test_a_launcher_of_another_mpi_is_named_as_the_cause(self):
        self.run_table(CLEAN)
        done = subprocess.run([PROGRAM, "study", "run", "s.yaml"], capture_output=True, text=True,
                              env={**os.environ, "PMI_SIZE": "2"}, check=False)
        self.assertEqual(done.returncode, 4)
        self.assertIn("the launcher started 2 ranks, but the MPI library sees 1", done.stderr)

    def test_a_design_that_is_no_markov_chain_is_invalid_unless_made_memoryless(self):
        table = "types.server.failures.crash.time_to_repair\nuniform(1h 3h)\nexponential(mean=2h)\n"
        designs = self.run_table(table, factors="")
        self.assertIn("is not exponential", designs[0]["problem"])
        self.assertAlmostEqual(downtime(designs[1])["value"] / exact(2, 2), 1)
        designs = self.run_table(table, factors="", settings="method: solve\nmemoryless: true")
        self.assertAlmostEqual(downtime(designs[0])["value"] / exact(2, 2), 1)
        for form in ("--json", "--csv"):
            self.assertIn("made all times exponential",
                          nines("study", "export", "s.db", form).stderr)

    def test_tables_as_programs_write_them_give_the_same_designs(self):
        expected = [design["estimates"] for design in self.run_table(CLEAN)]
        names = ", columns: [repair time, servers]"
        for table, keys in [
                ("\ufeffRepair Time;servers;;\r\n1,5;2;;\r\n1.200,00;3;;\r\n;;;\r\n", ""),
                (CLEAN.replace(",", "\t").encode("utf-16"), ""),
                ("My designs\n\nservers,repair time\n2,90 min\n# large\n3,50d\n", ""),
                (",repair time,servers\n0,1.5,2.0\n1,1200.0,3.0\n", ""),
                ('"repair.time" "servers"\n"1" 1.5 2\n"2" 1200 3\n', ""),
                ("# repair_time servers\n1.50e+00 2.00e+00\n1.20e+03 3.00e+00\n", ""),
                ("1.50000000e+00 2.00000000e+00\n1.20000000e+03 3.00000000e+00\n", names),
                ("id;repair time;servers\na;1,5;2\n서울;1200;3\n".encode("utf-16"), ""),
                (",,repair time,servers\na,0,1.5,2\na,1,1200,3\n", ""),
                ("1.5 2\n1200 3\n", names), (CLEAN, names)]:
            designs = self.run_table(table, keys=keys)
            self.assertEqual([d["estimates"] for d in designs or []], expected, self.done.stderr)

    def test_a_wrong_table_is_refused_with_its_cause(self):
        names = ", columns: [repair time, servers]"
        for table, keys, message in [
                ("repair time,server\n1,2\n", "", "did you mean 'servers'?"),
                ("repair time\n1\n", "", "the table has no column 'servers'"),
                ("1,2\n3,4\n", "", "d.csv:1:1: error: no column names a factor"),
                ("repair time,servers\n1,2\n1,5,2\n", "", "d.csv:3:1: error: the row has 3 cells"),
                ("repair time;servers\n1.200;2\n", "", "d.csv:2:1: error: '1.200' is ambiguous"),
                (CLEAN, ", id: sample", "the table has no column 'sample'"),
                ("repair time,servers\n", "", "the table has 0 designs"),
                ("Samples,\n1.5,2\n", names, "d.csv:1:1: error: the row has 1 cells"),
                ("0,1\n1.5,2\n", names, "this row looks like a header"),
                (CLEAN + "\npart,cost\nfan,12\n", "", "d.csv:5:1: error: another table begins"),
                ("PK\x03\x04xl/", "", "the table is an Excel workbook")]:
            self.assertIsNone(self.run_table(table, keys=keys), table)
            self.assertIn(message, self.done.stderr)
            self.assertEqual(self.done.returncode, 3)

    def test_rows_keep_their_order_and_identifiers_and_text_stays_text(self):
        table = ("design,note,repair time,servers\n007,=1+1,2,2\n007,,2,2\nb,$(touch x),,2\n"
                 "c,'; DROP TABLE design; --,=cmd|' /C calc'!A0,2\nd,<script>,{a: b},2\ne,,1,2.5\n"
                 "#6,,1,\n")
        designs = self.run_table(table, keys=", id: note", settings="runs: 64")
        self.assertEqual(["problem" in d for d in designs], [False] * 2 + [True] * 5)
        self.assertEqual(designs[0]["estimates"], designs[1]["estimates"])
        self.assertIn("d.csv:4: design 3 (", self.done.stderr)
        rows = list(csv.DictReader(io.StringIO(nines("study", "export", "s.db", "--csv").stdout)))
        self.assertEqual(list({row["design"]: row["design in table"] for row in rows}.values()),
                         ["007", "007", "b", "c", "d", "e", "#6"])
        self.assertEqual([cell for row in rows for cell in row.values() if cell[:1] == "="], [])
        report = nines("study", "report", "s.db", "--no-figures", "-o", "-").stdout
        self.assertEqual((report.count("<script>"), report.count("&lt;script&gt;") > 0), (0, True))
        self.assertFalse(os.path.exists("x"))

    def test_results_depend_on_neither_threads_nor_shards_nor_the_other_rows(self):
        settings = "precision: 20 %"
        rows = ["1,2\n", "4,3\n", "16,2\n"]
        header = "repair time,servers\n"
        expected = self.run_table(header + "".join(rows), "--threads=1", settings=settings)
        for shard in ("1", "2"):
            nines("study", "run", "s.yaml", f"--shard={shard}/2", f"--store={shard}.db")
        nines("study", "merge", "m.db", "1.db", "2.db")
        os.remove("d.csv")
        self.assertEqual(json.loads(nines("study", "export", "m.db").stdout)["designs"], expected)
        self.run_table(header + rows[2], settings=settings)
        designs = self.run_table(header + "".join(rows[::-1]), "--threads=3", settings=settings)
        self.assertRegex(self.done.stderr, r"reusing [1-9]")
        self.assertEqual([d["estimates"] for d in designs[::-1]],
                         [d["estimates"] for d in expected])

    def test_a_coarse_precision_takes_few_blocks_and_covers_the_closed_form(self):
        inputs = [(hours, servers) for hours in (0.5, 1, 2, 4, 8) for servers in (2, 3)]
        table = "repair time,servers\n" + "".join(f"{h},{n}\n" for h, n in inputs)
        designs = self.run_table(table, settings="precision: 20 %\nsteady_state: true\n"
                                                 "confidence: 99.9 %")
        for design, row in zip(designs, inputs):
            figure = downtime(design)
            self.assertTrue(figure["low"] <= exact(*row) <= figure["high"], (row, figure))
            self.assertLessEqual(figure["high"] - figure["low"], 0.4 * figure["value"])
        with contextlib.closing(sqlite3.connect("s.db")) as store:
            self.assertLess(store.execute("select blocks from progress").fetchone()[0], 10 * 60)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
