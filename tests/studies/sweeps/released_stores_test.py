#!/usr/bin/env python3
"""Tests the stores of old releases: released_stores_test.py PROGRAM FOLDER

It takes each NAME.db or NAME.db.xz below FOLDER. NAME.csv, if there is one, is what its release
exported. part-1.db and part-2.db are the shards of finished.db.
"""
import contextlib
import csv
import io
import json
import lzma
import math
import os
import pathlib
import resource
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
FOLDER = pathlib.Path(sys.argv.pop(1)).resolve()
TESTS = pathlib.Path(__file__).resolve().parents[2]
STORES = sorted([*FOLDER.rglob("*.db"), *FOLDER.rglob("*.db.xz")])


def nines(*arguments, **options):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, check=False,
                          **options)


def query(store, sql):
    with contextlib.closing(sqlite3.connect(store)) as database:
        return database.execute(sql).fetchall()


def block_count(store):
    has_archives = query(store, "PRAGMA user_version")[0][0] >= 4
    return sum(query(store, f"SELECT count(*) FROM {table}")[0][0]
               for table in ["block", *["archived_block"] * has_archives])


def figures(text):
    """Differences are not saved, so today's rules derive them."""
    return {(row["design"], row["subject"], row["measure"]): row
            for row in csv.DictReader(io.StringIO(text))
            if not row["measure"].startswith("difference:")}


def copy(source, name="x.db"):
    for old in pathlib.Path().glob(name + "*"):
        old.unlink()
    data = source.read_bytes()
    pathlib.Path(name).write_bytes(lzma.decompress(data) if source.suffix == ".xz" else data)
    return name


def is_plan(store):
    return bool(query(store, "SELECT 1 FROM study WHERE key = 'plan'"))


class ReleasedStores(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, "/")

    def printed(self, *arguments):
        done = nines(*arguments)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def exported(self, store, *options):
        return figures(self.printed("study", "export", store, "--csv", *options))

    def has_figures(self, actual, expected, columns=("runs", "value", "low", "high")):
        for key, row in expected.items():
            for column in columns:
                self.assertTrue(actual[key][column] == row[column] or math.isclose(
                    float(actual[key][column]), float(row[column]), rel_tol=1e-9), (key, column))

    def test_saved_figures_export_as_they_are_with_their_version(self):
        for source in STORES:
            saved = source.with_name(source.name.split(".")[0] + ".csv")
            if not saved.exists():
                continue
            with self.subTest(source):
                store = copy(source)
                before = pathlib.Path(store).read_bytes()
                actual, expected = self.exported(store), figures(saved.read_text())
                self.has_figures(actual, expected)
                self.assertEqual([key for key in actual.keys() - expected.keys()
                                  if not key[2].startswith("seldom_seen")], [])
                release = query(store, "SELECT value FROM study WHERE key = 'version'")[0][0]
                for row in actual.values():
                    self.assertTrue(row["simulator"].startswith(release)
                                    or row["measure"] == "invalid", row)
                self.assertIn("nines " + release, nines("study", "export", store).stderr)
                self.printed("study", "status", store)
                self.printed("study", "report", store, "--no-figures", "-o", "-")
                self.assertEqual(pathlib.Path(store).read_bytes(), before)

    def test_shards_merge_into_the_values_of_the_whole_study(self):
        for first in (source for source in STORES if source.name == "part-1.db"):
            with self.subTest(first):
                pathlib.Path("all.db").unlink(missing_ok=True)
                self.printed("study", "merge", "all.db", copy(first, "1.db"),
                             copy(first.with_name("part-2.db"), "2.db"))
                self.assertEqual(query("all.db", "SELECT done = designs FROM progress"), [(1,)])
                self.has_figures(self.exported("all.db"),
                                 figures(first.with_name("finished.csv").read_text()),
                                 ("runs", "value"))

    def test_resuming_archives_the_old_results_and_answers_as_a_new_store_does(self):
        for source in STORES:
            with self.subTest(source):
                store = copy(source)
                if is_plan(store):
                    continue
                blocks = block_count(store)
                shard = query(store, "SELECT value FROM study WHERE key = 'shard'")[0][0]
                old = self.exported(store) if shard == "1/1" else {}
                self.printed("study", "resume", store, "--quiet")
                self.assertEqual(query(store, "SELECT count(*) FROM archived_block"), [(blocks,)])
                if shard != "1/1":
                    continue
                status = json.loads(self.printed("study", "status", store, "--json"))
                archived = self.exported(store, "--archive", str(status["archives"][-1]["archive"]))
                self.has_figures(archived, {key: row for key, row in old.items()
                                            if row["measure"] != "invalid"})
                self.assertEqual(self.exported(store), self.exported(self.run_anew(store)))

    def test_a_finished_study_is_corrected(self):
        """A fire every 50 years loses the writes of five years; 0.3.0 spared the backup."""
        store = copy(TESTS / "studies/files/released/ae0addd7.db.xz")
        lost_writes = ("1", "g", "lost_writes_per_year")
        self.assertLess(float(self.exported(store)[lost_writes]["high"]), 2000)
        self.printed("study", "resume", store, "--quiet")
        row, year_s = self.exported(store)[lost_writes], 365 * 86400
        self.assertTrue(2000 < float(row["low"]) < 5 * year_s / 50 < float(row["high"]), row)

    def run_anew(self, store):
        """Runs the texts of a store into a new one, and returns that."""
        shutil.rmtree("anew", ignore_errors=True)
        os.mkdir("anew")
        texts = dict(query(store, "SELECT key, value FROM study"))
        for key in ("study", "topology", "catalogue", "table"):
            if texts[key]:
                name = pathlib.Path(texts[key + "_path"]).name
                pathlib.Path("anew", name).write_text(texts[key])
        study = os.path.join("anew", pathlib.Path(texts["study_path"]).name)
        flags = ["--no-rare-events"] * (texts["rare_events"] == "off")
        self.printed("study", "run", study, "--store", "anew/new.db", "--quiet", *flags)
        return "anew/new.db"

    def test_a_plan_chooses_as_without_its_old_store(self):
        for source in (source for source in STORES if source.name == "plan.db"):
            with self.subTest(source):
                store, plan = copy(source), source.with_suffix(".yaml")
                blocks = block_count(store)
                self.assertEqual(self.printed("plan", plan, "--json", "--store", store),
                                 self.printed("plan", plan, "--json"))
                self.assertEqual(query(store, "SELECT count(*) FROM archived_block"), [(blocks,)])

    def test_a_migration_that_is_killed_leaves_a_whole_store(self):
        """The limit on the size of files kills the program at a write to the journal or store."""
        killed_in_migration = 0
        for source in (source for source in STORES if not source.name.startswith(("plan", "part"))):
            expected = self.printed("study", "export", copy(source), "--csv")
            size = os.path.getsize("x.db")
            for limit in (600, 5000, 13000, size // 4, size // 2, size - 1, size + 1):
                with self.subTest(source, limit=limit):
                    store = copy(source)
                    done = nines("study", "resume", store, preexec_fn=lambda: resource.setrlimit(
                        resource.RLIMIT_FSIZE, (limit, limit)))
                    has_journal = os.path.exists(store + "-journal")
                    status = json.loads(self.printed("study", "status", store, "--json"))
                    if query(store, "PRAGMA user_version") == [(5,)]:
                        self.assertGreater(status["blocks_done"] + len(status["archives"]), 0)
                        continue
                    killed_in_migration += done.returncode < 0 and has_journal
                    self.assertEqual(self.printed("study", "export", store, "--csv"), expected)
        self.assertGreaterEqual(killed_in_migration, 3)


if __name__ == "__main__":
    unittest.main()
