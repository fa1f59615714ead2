#!/usr/bin/env python3
"""Tests that no output replaces what a user wrote: output_files_test.py PROGRAM"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
GUI = PROGRAM.parent.parent / "gui" / "nines-gui"
TOPOLOGY = """nines: 1
types:
  server: {failures: {crash: {mttf: 100d, mttr: 8h}}, cost: {buy: 3000 USD}}
components:
  web-[1..2]: {type: server}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {through: web}}
objectives: {availability: 99 %}
"""
STUDY = """nines-study: 1
topology: web.yaml
factors: {servers: {count: "web-[1..2]", values: [1, 2]}}
runs: 64
"""
INPUTS = {
    "web.yaml": TOPOLOGY,
    "study.yaml": STUDY,
    "parts.yaml": "parts: {small: {cost: {buy: 1 USD}}}\n",
    "lesson.yaml": "nines-lesson: 1\ntitle: T\nsteps:\n"
                   "  - {title: S, topology: web.yaml, text: X}\n",
    "designs.csv": "id,groups.web.min_healthy\na,1\n",
    "lives.csv": "age_days\n210\n380\n95\n640\n720\n450\n",
    "incidents.csv": "component,start,end,remark\na,2025-02-01 10:00,2025-02-01 11:00,\n"
                     "b,2025-06-01 10:00,2025-06-01 12:00,\n",
    "haproxy.cfg": "frontend f\n  bind :80\n  default_backend b\n"
                   "backend b\n  server a 192.0.2.1:80 check\n",
    "notes.html": "<!DOCTYPE html>\n<p>Mine</p>\n",
    "drawing.svg": '<svg xmlns="http://www.w3.org/2000/svg"/>\n',
    "state.json": '{"format_version": "1.0"}\n',
}
# Each command ends in the option that takes the file. The extension is that of its format.
WRITERS = {
    "init -o": "yaml",
    "import haproxy.cfg -o": "yaml",
    "run one-server --runs 64 --no-figures --report": "html",
    "run one-server --runs 64 --outcomes": "csv",
    "spof one-server --svg": "svg",
    "fit lives.csv --svg": "svg",
    "fit incidents.csv --components 4 --since 2025-01-01 --until 2026-01-01 --outages": "csv",
    "plan study.yaml --no-rare-events --report": "html",
    "plan study.yaml --no-rare-events --order": "csv",
    "plan web.yaml --no-rare-events -o": "yaml",
    "study export study.db -o": "json",
    "study export study.db --csv -o": "csv",
    "study export study.db --design 1 -o": "yaml",
    "study report study.db --no-figures -o": "html",
    "lesson pack lesson.yaml -o": "yaml",
}
STORE_WRITERS = ["study run study.yaml --store {}", "plan study.yaml --store {}",
                 "study merge {} study.db"]


def nines(command):
    words = command.split()
    return subprocess.run([GUI, *words[1:]] if words[0] == "gui" else [PROGRAM, *words],
                          capture_output=True, text=True, check=False)


def contents():
    return {path: path.read_bytes() for path in pathlib.Path().iterdir()}


class OutputFiles(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, "/")
        for name, text in INPUTS.items():
            pathlib.Path(name).write_text(text)
        self.succeeds("study run study.yaml")

    def succeeds(self, command):
        done = nines(command)
        self.assertEqual(done.returncode, 0, command + "\n" + done.stderr)

    def is_refused(self, command, message="--force|is an input file|name it"):
        before = contents()
        done = nines(command)
        self.assertEqual((done.returncode, done.stdout), (2, ""), command + "\n" + done.stderr)
        self.assertRegex(done.stderr, message)
        self.assertEqual(contents(), before, command)

    def test_the_list_has_every_option_that_writes_a_file(self):
        for command in ["init", "run", "solve", "spof", "sources", "validate", "import", "fit",
                        "trace", "compare", "review", "plan", "study export", "study report",
                        "lesson check", "lesson pack"]:
            options = re.findall(r"^  (-\S+) TEXT(?: Excludes: \S+)?\s+"
                                 r"(?:Write|File to|Output file|Report file)",
                                 nines(command + " --help").stdout, re.M)
            tested = {writer.split()[-1] for writer in WRITERS if writer.startswith(command)}
            self.assertEqual({option.split(",")[0] for option in options} - {"--store"}, tested)

    def test_no_option_replaces_an_input(self):
        for writer in WRITERS:
            for name in [*INPUTS, "study.db"]:
                self.is_refused(f"{writer} {name}")
        before = contents()
        for writer in STORE_WRITERS:
            for name in INPUTS:
                self.assertEqual(nines(writer.format(name)).returncode, 4, (writer, name))
        self.assertEqual(contents(), before)

    def test_an_output_replaces_only_an_unedited_one_of_its_kind(self):
        files = {writer: f"out-{i}.{kind}" for i, (writer, kind) in enumerate(WRITERS.items())}
        for writer, name in files.items():
            self.succeeds(f"{writer} {name}")
        for writer, name in files.items():
            # The name of a CSV file selects that format.
            same_kind = [files["study export study.db --csv -o"]] * writer.endswith("db -o")
            for other in set(files.values()) - {name, *same_kind}:
                self.is_refused(f"{writer} {other}", "--force|name it")
            if not writer.startswith("init"):
                self.succeeds(f"{writer} {name}")
            written = pathlib.Path(name).read_bytes()
            for edited in (written + b"mine\n", written.replace(b"1", b"2", 1)):
                pathlib.Path(name).write_bytes(edited)
                self.is_refused(f"{writer} {name}")
            self.succeeds(f"{writer} {name} --force")
            self.assertNotEqual(pathlib.Path(name).read_bytes(), edited)

    def test_a_copy_of_a_written_topology_counts_as_unedited_also_with_windows_line_ends(self):
        self.succeeds("import haproxy.cfg -o a.yaml")
        text = pathlib.Path("a.yaml").read_bytes()
        pathlib.Path("b.yaml").write_bytes(text.replace(b"\n", b"\r\n"))
        self.succeeds("import haproxy.cfg -o b.yaml")
        self.succeeds("validate b.yaml")

    def test_not_even_force_replaces_an_input_of_the_command(self):
        os.symlink("web.yaml", "link.html")
        for command in ["run web.yaml --report link.html", "lesson pack lesson.yaml -o web.yaml",
                        "plan study.yaml -o web.yaml", "study export study.db -o study.db"]:
            self.is_refused(command + " --force", "is an input file")

    @unittest.skipUnless(GUI.exists(), "built without the GUI")
    def test_the_exports_of_the_gui_spare_the_same_files(self):
        for option in ("--handout", "--notes"):
            for name in [*INPUTS, "study.db"]:
                self.is_refused(f"gui lesson.yaml {option} {name}")
            self.is_refused(f"gui lesson.yaml {option} web.yaml --force", "is an input file")
        self.is_refused("gui lesson.yaml --handout a.pdf --notes a.pdf", "name the same file")
        for command, pattern in [("gui lesson.yaml --handout a.pdf", "a.pdf"),
                                 ("gui --export one-server --charts .", "*downtime*.csv")]:
            self.succeeds(command)
            self.succeeds(command)
            next(pathlib.Path().glob(pattern)).write_text("mine")
            self.is_refused(command)
        self.succeeds("gui lesson.yaml --handout a.pdf --force")
        self.is_refused("gui lesson.yaml --notes a.pdf")
        self.is_refused("gui lesson.yaml --handout a.docx", "name it a.pdf")

    def test_a_default_name_spares_a_file_that_the_user_never_named(self):
        shutil.copy("notes.html", "study.html")
        self.is_refused("study report study.db --no-figures")
        pathlib.Path("web-chosen.yaml").write_text(TOPOLOGY)
        for _ in range(2):
            self.succeeds("plan web.yaml --no-rare-events")
        self.assertEqual(pathlib.Path("web-chosen.yaml").read_text(), TOPOLOGY)
        self.assertEqual(len(list(pathlib.Path().glob("web-chosen*"))), 2)

    def test_a_name_must_not_promise_another_format(self):
        self.is_refused("run web.yaml --report report.pdf", "name it report.html")
        self.succeeds("study export study.db -o a.csv")
        self.assertTrue(pathlib.Path("a.csv").read_text().startswith("design,"))
        self.is_refused("run web.yaml --report a --outcomes a", "name the same file")

    def test_an_empty_file_or_a_device_may_be_written(self):
        pathlib.Path("empty").touch()
        self.succeeds("import haproxy.cfg -o empty")
        self.succeeds("import haproxy.cfg -o /dev/null")
        self.assertIn("run,subject", nines("run web.yaml --runs 64 --outcomes /dev/stdout").stdout)

    def test_a_file_named_like_the_lock_of_a_store_stays(self):
        pathlib.Path("study.db.lock").write_text("mine")
        self.succeeds("study run study.yaml")
        self.assertEqual(pathlib.Path("study.db.lock").read_text(), "mine")

    def test_a_missing_folder_is_reported_before_the_work(self):
        done = nines("run web.yaml --report missing/a.html")
        self.assertEqual((done.returncode, done.stdout), (4, ""))

    def test_csv_has_a_byte_order_mark_unless_it_is_ascii(self):
        self.succeeds("plan study.yaml --no-rare-events --order order.csv")
        self.assertTrue(pathlib.Path("order.csv").read_bytes().startswith(b"model,"))
        pathlib.Path("web.yaml").write_text(TOPOLOGY.replace("server", "서버"))
        for _ in range(2):
            self.succeeds("plan study.yaml --no-rare-events --order order.csv")
        self.assertTrue(pathlib.Path("order.csv").read_bytes().startswith(b"\xef\xbb\xbfmodel,"))


if __name__ == "__main__":
    unittest.main()
