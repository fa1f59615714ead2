#!/usr/bin/env python3
"""Holds every figure of `nines run`, `solve` and `spof` to the recorded ones: of the library, and of small
topologies that together have nearly all keys of the language and pairs of mechanisms that may meet:
those in written.yaml, and 200 in generated.yaml.

    tests/snapshots/results.py PROGRAM [TOPOLOGY…]      compares, and exits with 1 if some differ
    tests/snapshots/results.py PROGRAM --record         records new wording; --record-figures: figures too
    tests/snapshots/results.py PROGRAM --against OTHER  every figure that two programs give differently

results.txt has a line for each answer: the topology, the command, its digests (digests.py), and the
values that people look at first. A line that changes belongs into the commit that changes it.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import time

import digests
import output_cache

HERE = pathlib.Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
LIBRARY = SOURCE / "topologies" / "library"
RECORDED = HERE / "results.txt"
RUNS = [16, 1600]  # at least, and at most
REPORTED = 3  # mismatches that are explained in full
QUICK_S = 0.6
SLOW_S = 1.0
RUN = ["run", "--threads", "1"]
SOLVE = ["solve", "--memoryless", "--max-states", "1500"]
# Other ways to run a topology, which the generated ones take in turn.
WAYS = [[], ["--steady-state"], ["--horizon", "30d"], ["--horizon", "90d", "--at", "10d", "--at", "60d"]]
NO_FIGURES = {"schema_version", "version", "input_hash", "topology", "chain"}
SHOWN = ["downtime_per_year_s", "outages_per_year", "failed_requests_per_year", "lost_writes_per_year"]

Figures = dict[str, str]
Answer = tuple[str, list[str]]  # the topology, and the command without its file


def flat(value: object, path: str, found: Figures) -> None:
    """Every value under its path, numbers with six digits: more depend on the compiler."""
    if isinstance(value, dict):
        for key, inner in value.items():
            if path or key not in NO_FIGURES:
                flat(inner, f"{path} {key}".strip(), found)
    elif isinstance(value, list):
        found[path + " size"] = str(len(value))
        for number, inner in enumerate(value):
            flat(inner, f"{path} {number}", found)
    else:
        found[path] = f"{value:.6g}" if isinstance(value, float) else str(value)


def figures(program: str, command: list[str], file: pathlib.Path, limit_s: float | None = None) -> Figures:
    """All that a command says of a topology; of one that it refuses, its exit code."""
    quiet = [] if command[0] == "spof" else ["--quiet"]
    done = subprocess.run([program, *command, str(file), "--json", *quiet],
                          capture_output=True, text=True, check=False, timeout=limit_s)
    found: Figures = {"exit code": str(done.returncode)}
    if done.stdout:
        flat(json.loads(done.stdout), "", found)
    return found


def digest(found: Figures) -> str:
    return digests.digest("\n".join(f"{key} {value}" for key, value in found.items()))


def digests_in(lines) -> dict[str, str]:
    return {key: rest.split()[0] for key, rest in (text.rsplit(" | ", 1) for text in lines)}


def first_values(found: Figures) -> dict[str, str]:
    """Those that people look at first, with three digits."""
    values = {}
    for path, value in found.items():
        words = path.removesuffix(" value").split()
        if words[0] == "with_typical_values":
            continue
        if words[-1] in SHOWN and "classes" not in words and re.fullmatch(r"[0-9.e+-]+", value) and float(value) != 0:
            values["/".join(words[1:])] = f"{float(value):.3g}"
        elif len(words) > 2 and words[-2] == "single_points" and value != "0":
            values["/".join(words[1:])] = value
    return values


def texts_of_topologies() -> dict[str, str]:
    """Of the library, and of each topology of written.yaml and generated.yaml."""
    found = {path.stem: path.read_text(encoding="utf-8") for path in sorted(LIBRARY.glob("*.yaml"))}
    for file in ("written.yaml", "generated.yaml"):
        for document in (HERE / file).read_text(encoding="utf-8").split("--- # ")[1:]:
            name, text = document.split("\n", 1)
            found[name] = text
    return found


def topologies(folder: pathlib.Path) -> dict[str, pathlib.Path]:
    """Each of those in a file of its own."""
    found = {}
    for name, text in texts_of_topologies().items():
        found[name] = LIBRARY / f"{name}.yaml"
        if not found[name].exists():
            found[name] = folder / f"{name}.yaml"
            found[name].write_text(text, encoding="utf-8")
    return found


def seconds(program: str, command: list[str], file: pathlib.Path) -> float:
    """How long a command takes; for ever: it takes too long, or is refused."""
    began = time.monotonic()
    try:
        refused = len(figures(program, command, file, SLOW_S)) == 1
    except subprocess.TimeoutExpired:
        refused = True
    return float("inf") if refused else time.monotonic() - began


def chosen_run(program: str, number: int, file: pathlib.Path) -> list[str]:
    """How a new topology is run: in the first way that is quick, as often as is quick."""
    ways = [[]] if file.is_relative_to(SOURCE) else WAYS[number % len(WAYS):] + WAYS
    for way in ways:
        run = [*RUN, *way, "--runs"]
        runs = RUNS[0]
        took_s = seconds(program, [*run, str(runs)], file)
        if took_s <= SLOW_S:
            break
    while runs < RUNS[-1] and took_s * 10 < QUICK_S:
        runs *= 10
        took_s = seconds(program, [*run, str(runs)], file)
    return [*run, str(runs)]


def line(answer: Answer, found: Figures) -> str:
    values = " ".join(f"{key}={value}" for key, value in first_values(found).items())
    return f"{answer[0]} | {' '.join(answer[1])} | {digest(found)} {values}".strip()


def recorded() -> dict[str, str]:
    """The lines of the record, by topology and command."""
    if not RECORDED.exists():
        return {}
    return {text.rsplit(" | ", 1)[0]: text for text in RECORDED.read_text(encoding="utf-8").splitlines()}


def told(key: str, value: str) -> str:
    """Times as people tell them: 1 d 7 h, 12 min 5 s."""
    if not key.endswith("_s"):
        return value
    seconds, parts = float(value), []
    for size, unit in ((86400, "d"), (3600, "h"), (60, "min"), (1, "s")):
        if seconds >= size or unit == "s" and not parts:
            parts.append(f"{seconds // size if size > 1 else seconds:.3g} {unit}")
            seconds %= size
    return " ".join(parts[:2])


def difference(old: str, new: str) -> str:
    """The values that differ between two lines of the record."""
    def values(text: str) -> dict[str, str]:
        return dict(pair.split("=", 1) for pair in text.rsplit(" | ", 1)[1].split()[1:])
    before, after = values(old), values(new)
    changed = [f"{key} {told(key, before.get(key, '0'))} → {told(key, after.get(key, '0'))}" for key in {**before, **after}
               if before.get(key) != after.get(key)]
    return ", ".join(changed) or "the main values are unchanged"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("topologies", nargs="*")
    digests.add_record_options(parser)
    digests.add_part_option(parser)
    parser.add_argument("--against", metavar="OTHER")
    asked = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        files = topologies(pathlib.Path(folder))
        if asked.record:
            known = {name: command.split() for name, command in (key.split(" | ") for key in recorded())
                     if command.startswith("run")}
            runs = pool.map(lambda one: known.get(one[1]) or chosen_run(asked.program, one[0], files[one[1]]),
                            enumerate(files))
            answers = [(name, command) for name, run in zip(files, runs) for command in (run, SOLVE, ["spof"])]
            found = pool.map(lambda answer: (answer, figures(asked.program, answer[1], files[answer[0]])), answers)
            lines = [line(answer, all_of_it) for answer, all_of_it in found if len(all_of_it) > 1]
            if without := sorted(set(files) - {text.split(" | ")[0] for text in lines}):
                sys.exit(f"without any answer: {', '.join(without)}; `nines validate` says why")
            if not digests.may_record(asked.record, digests_in(recorded().values()), digests_in(lines)):
                return 1
            RECORDED.write_text("\n".join(lines) + "\n", encoding="utf-8")
            return 0
        lines = recorded()
        names = {key.split(" | ")[0] for key in lines}
        if names != set(files):
            print(f"not recorded, or gone: {', '.join(sorted(names ^ set(files)))}; --record writes the record anew")
            return 1
        if unknown := set(asked.topologies) - names:
            sys.exit(f"no such topology: {', '.join(sorted(unknown))}")
        lines = {key: text for key, text in lines.items() if not asked.topologies or key.split(" | ")[0] in asked.topologies}
        lines = dict(digests.part_of(lines.items(), asked.part))
        differ = 0

        def compare(key: str) -> str:
            name, command = key.split(" | ")
            new = figures(asked.program, command.split(), files[name])
            if asked.against:
                old = figures(asked.against, command.split(), files[name])
                return "\n".join(f"{key}: {path} {old.get(path)} → {new.get(path)}" for path in {**old, **new}
                                 if old.get(path) != new.get(path))
            now = line((name, command.split()), new)
            recorded_digest = lines[key].rsplit(" | ", 1)[1].split()[0]
            output = "\n".join(f"{path} {value}" for path, value in new.items())
            if now == lines[key]:
                output_cache.save(key, recorded_digest, output)
                return ""
            inputs = {files[name].name: files[name].read_text(encoding="utf-8")}
            return f"{key}: {difference(lines[key], now)}\n{output_cache.explain(key, recorded_digest, inputs, output)}"

        for found in pool.map(compare, lines):
            if found:
                differ += 1
                print(found if asked.against or differ <= REPORTED else found.split("\n")[0], flush=True)
    print(f"{len(lines)} answers, {differ} with other figures than {asked.against or 'recorded'}")
    return int(differ > 0)


if __name__ == "__main__":
    sys.exit(main())
