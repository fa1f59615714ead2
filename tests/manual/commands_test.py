#!/usr/bin/env python3
"""Runs every command that the README and the manual show: commands_test.py SOURCE FOLDER...

FOLDERs hold the programs. A command is a line of a block, or a text in backquotes, that begins with
nines, nines-gui or sqlite3 and names no placeholder (FILE, DIR, ...). Files that the manual tells to
save are there. Runs are short: what is tested is that the command does what it should, not its figures.

A `console` block is a transcript: each `$ command` runs as written, and must print the lines below it.
A line with only … stands for any lines. A block whose first line is `# NAME.yaml` is saved as that file.
`helm` is the stand-in of the folder stubs.
NINES_ACCEPT=1 replaces outdated output. NINES_PAGES=a.md,b.md checks only pages with those names.
"""
import difflib
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

source = pathlib.Path(sys.argv[1])
pages = [source / "README.md", *sorted((source / "docs").rglob("*.md"))]
only_pages = os.environ.get("NINES_PAGES")
if only_pages:
    pages = [page for page in pages if page.name in only_pages.split(",")]


def blocks(page, language):
    """The blocks that are marked as of that language."""
    found, inside, wanted = [], False, False
    for line in page.read_text(encoding="utf-8").splitlines():
        if line.startswith("```"):
            wanted = not inside and line == "```" + language
            inside = not inside
            if wanted:
                found.append("")
        elif wanted:
            found[-1] += line + "\n"
    return found


def commands(page):
    text = page.read_text(encoding="utf-8")
    lines = "".join(blocks(page, "")).splitlines()
    lines += re.findall(r"`([^`\n]+)`", re.sub(r"^```.*?^```", "", text, flags=re.M | re.S))
    for line in lines:
        command = re.split(r"\s+#|\s{3,}", line.replace("\\|", "|"))[0].strip()
        if not re.match(r"(nines|nines-gui|sqlite3) \S", command):
            continue
        if not command.isascii() or re.search(r"(?<!-)\b[A-Z]+\b(?! )|\b[A-Z]{3,}\b|\|", command):
            continue  # names a placeholder
        if names_something(command.split()):
            yield command


def names_something(words):
    """Not only a command that the text speaks of, like `nines study run`."""
    if words[0] == "nines-gui":
        return not {"--export", "--handout", "--notes"}.isdisjoint(words)  # else a window opens, and stays
    if words[0] == "sqlite3" or words[1] in ("schema", "completion", "list"):
        return True
    return any(not word.startswith("-") for word in words[3 if words[1] in ("study", "lesson") else 2:])


def shorter(command):
    words = command.split()
    if words[:2] == ["nines", "run"] and "--runs" not in words:
        return command + (" --time-limit 5s" if "--precision" in words else " --runs 256")
    if words[:2] == ["nines", "compare"] and "--runs" not in words:
        return command + " --runs 1280"
    return command + (" --list" if words[:2] == ["nines", "sources"] and "--parts" not in words else "")


def save_named_files(page, folder):
    for text in blocks(page, "yaml") + blocks(page, "csv"):
        if name := re.match(r"# ([\w.-]+\.(yaml|csv))\n", text):
            (folder / name[1]).write_text(text)


def shows(expected, output):
    pattern = "".join(r"(?:.*\n)*?" if line == "…" else re.escape(line) + r" *\n"
                      for line in expected.splitlines())
    return re.fullmatch(pattern, output) is not None


def excerpt(expected, output):
    """The lines of the output that resemble the expected ones, with … for the others."""
    if "…\n" not in expected:
        return output
    # A line that is wrapped continues far indented.
    lines, old_lines = (re.findall(r".*\n(?: {12}.*\n)*", text) for text in (output, expected))
    kept = {lines.index(match) for line in old_lines if line.strip() not in ("…", "")
            for match in difflib.get_close_matches(line, lines, n=1, cutoff=0.4)}
    kept |= {i for i, line in enumerate(lines) if line == "\n" and {i - 1, i + 1} <= kept}
    return "".join(line if i in kept else "…\n" for i, line in enumerate(lines)
                   if i in kept or i == 0 or i - 1 in kept)


def check_transcripts(page, run):
    """Returns the number of commands that print something else than the page shows."""
    outdated = 0
    for block in blocks(page, "console"):
        for command, expected in re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", block, re.M):
            output = run(command)[1]
            if shows(expected, output):
                continue
            if os.environ.get("NINES_ACCEPT"):
                text = page.read_text(encoding="utf-8")
                old, new = (f"$ {command}\n{lines}"
                            for lines in (expected, excerpt(expected, output)))
                page.write_text(text.replace(old, new, 1), encoding="utf-8")
                continue
            outdated += 1
            print(f"{page.relative_to(source)}: {command} prints something else:\n{output}")
    return outdated


guides = source / "docs" / "guides"
with tempfile.TemporaryDirectory() as folder:
    work = pathlib.Path(folder)
    shop = blocks(source / "docs" / "start.md", "yaml")[0]
    (work / "shop.yaml").write_text(shop)
    (work / "faster.yaml").write_text(shop.replace("mttr: 6h", "mttr: 3h"))
    study = blocks(guides / "parameter-sweeps.md", "yaml")[0]
    (work / "mine.yaml").write_text(study + "runs: 128\n")
    (work / "haproxy.cfg").write_text(blocks(guides / "import-haproxy.md", "haproxy")[0])
    (work / "keepalived.conf").write_text(blocks(guides / "import-keepalived.md", "keepalived")[0])
    shutil.copytree(guides / "chart", work / "chart")
    for name, text in zip(("incidents.csv", "fleet.csv", "outages.csv"), blocks(guides / "own-records.md", "csv")):
        (work / name).write_text(text)
    (work / "docs" / "reference").mkdir(parents=True)
    for place in ("topologies", "studies"):
        (work / place).mkdir()
    for name, text in zip(("school.yaml", "school-lesson.yaml"), blocks(guides / "lessons.md", "yaml")):
        (work / name).write_text(text)
    programs = [str(pathlib.Path(folder).resolve()) for folder in sys.argv[2:] if folder != "-v"]
    path = os.pathsep.join([*programs, str(source.resolve() / "tests" / "manual" / "stubs"), os.environ["PATH"]])
    environment = dict(os.environ, PATH=path, QT_QPA_PLATFORM="offscreen")

    def run(command):
        done = subprocess.run(command, shell=True, cwd=work, env=environment, text=True, timeout=1200,
                              capture_output=True, check=False)
        return done.returncode, done.stdout + done.stderr

    done, failed = set(), 0
    for page in pages:
        save_named_files(page, work)
        failed += check_transcripts(page, run)
        for command in commands(page):
            if command in done:
                continue
            done.add(command)
            if "mine.db" in command and not (work / "mine.db").exists():
                run("nines study run mine.yaml --quiet")
            for made in re.findall(r"nines study (?:run|merge) (\S+)", command):
                store = pathlib.Path(made).with_suffix(".db").name
                (work / store).unlink(missing_ok=True)
            if command.startswith("nines init") and " -o " not in command:
                command += " -o -"  # another page may have written the file
            if "-v" in sys.argv[2:]:
                print(command)
            code, said = run(shorter(command))
            if code not in (0, 1) or "error:" in said.lower().split("\n")[0]:
                failed += 1
                print(f"{page.relative_to(source)}: {command}\n  exit code {code}: {said[-400:]}")
    print(f"{len(done)} commands of {len(pages)} pages, {failed} failed")
sys.exit(failed > 0 or (len(done) < 30 and not only_pages))
