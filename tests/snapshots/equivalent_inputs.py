#!/usr/bin/env python3
"""Holds topologies to others that say the same: what changes nothing in the world changes no figure.

    tests/snapshots/equivalent_inputs.py PROGRAM [PART OF A NAME…]

The topologies of the recorded figures get a network in which nothing fails, a crew of which there are
enough, and a load that nobody feels. Exits with 1 if a figure of what was there before differs. Without a
name it takes every other topology, and all with NINES_LONG=1.
"""
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable

from results import topologies

RUN = ["run", "--threads", "1", "--runs", "16", "--horizon", "30d", "--no-rare-events", "--csv", "--quiet"]
# What the largest part is that may be lost is looked for among signals, of which a network has more.
NOT_HELD = "utilisation_with_one_lost"

Sections = dict[str, str]  # the keys at the top of a file, and all that is below each


def sections(text: str) -> Sections:
    parts = re.split(r"^(\w+):", text, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2]))


def names(section: str) -> list[str]:
    return re.findall(r"^  (\S+):", section, re.MULTILINE)


def with_network(topology: Sections) -> Sections | None:
    """All on one switch. Some of what hosts do is refused over links."""
    if "links" in topology or "runs_on:" in topology["components"]:
        return None
    links = "".join(f"\n  zz-to-{i}: {{between: [zz-switch, {name}]}}" for i, name in
                    enumerate(names(topology["components"])))
    switch = "\n  zz-switch: {kind: switch, failures: {}}\n"  # if omitted, its failures would be an assumption
    return {**topology, "components": topology["components"].rstrip() + switch,
            "links": links + "\n"}


def with_crew(topology: Sections) -> Sections | None:
    """Repairs by a crew of which there are always enough, in place of those that nobody does."""
    if "crews" in topology:
        return None

    def with_repair(mode: re.Match[str]) -> str:
        done_otherwise = re.search(r"strike|degraded|repair", mode[2].replace("time_to_repair", ""))
        return mode[0] if done_otherwise else f"{mode[0]}        repair: {{crew: zz-crew}}\n"
    components = re.sub(r"^      (\S+):\n((?:        .*\n)+)", with_repair, topology["components"], flags=re.MULTILINE)
    return {**topology, "components": components, "crews": "\n  zz-crew: {size: 500}\n"}


def with_load(topology: Sections) -> Sections | None:
    """Requests that ask nothing of anybody: who serves is then found in another way."""
    if "workload" in topology["services"] or "capacity" in topology["components"]:
        return None
    return {**topology, "services": re.sub(r"^(    from: .*\n)", r"\1    workload: {reads: 8/s, writes: 2/s}\n",
                                           topology["services"], flags=re.MULTILINE)}


WAYS: list[Callable[[Sections], Sections | None]] = [with_network, with_crew, with_load]


def figures_of(program: str, text: str) -> dict[str, str] | None:
    """Its figures by subject and measure; none if it is refused."""
    done = subprocess.run([program, *RUN, "-"], input=text, capture_output=True, text=True, check=False)
    rows = [line.rsplit(",", 3) for line in done.stdout.splitlines()[1:]]
    return {row[0]: row[1] for row in rows if NOT_HELD not in row[0]} if done.returncode == 0 else None


def differences(program: str, name: str, path: pathlib.Path) -> tuple[int, list[str]]:
    """How many were compared, and what differs."""
    written = subprocess.run([program, "validate", str(path), "--write"], capture_output=True, text=True, check=True)
    topology = sections(written.stdout)
    expected = figures_of(program, written.stdout)
    compared, found = 0, []
    for way in WAYS:
        changed = way(topology)
        now = changed and figures_of(program, "".join(f"{key}:{text}" for key, text in changed.items()))
        if expected is None or not now:
            continue
        compared += 1
        other = [f"{key} {value} → {now.get(key)}" for key, value in expected.items() if now.get(key) != value]
        if other:
            found.append(f"{name} {way.__name__.replace('_', ' ')}: {', '.join(other[:3])}")
    return compared, found


def main() -> int:
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        files = {name: path for name, path in topologies(pathlib.Path(folder)).items()
                 if all(part in name for part in sys.argv[2:])}
        chosen = list(files.items())[::1 if sys.argv[2:] or "NINES_LONG" in os.environ else 2]
        answers = list(pool.map(lambda one: differences(sys.argv[1], *one), chosen))
    found = [line for _, lines in answers for line in lines]
    compared = sum(compared for compared, _ in answers)
    print("\n".join([*found, f"{compared} compared, {len(found)} differ"]))
    return int(bool(found) or compared == 0)


if __name__ == "__main__":
    sys.exit(main())
