#!/usr/bin/env python3
"""Times `nines plan` on each starter and on 1,000 machines, on one thread.

Each CPU time is given as a share of that of another build of nines on another topology.
"""
import argparse
import json
import pathlib
import resource
import subprocess
import tempfile


def plan(program: str, topology: str, folder: str) -> tuple[float, dict]:
    """Returns the CPU seconds and the result."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    done = subprocess.run([program, "plan", topology, "--json", "--threads", "1"], cwd=folder,
                          capture_output=True, check=True)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before, json.loads(done.stdout)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("program", "other_program", "other_topology"):
        parser.add_argument(name, type=lambda path: str(pathlib.Path(path).resolve()))
    asked = parser.parse_args()

    def output_of(*arguments: str) -> str:
        return subprocess.check_output([asked.program, *arguments], text=True)

    names = [entry["name"] for entry in json.loads(output_of("list", "--json"))
             if entry["topic"] == "purchases"]
    with tempfile.TemporaryDirectory() as folder:
        large = output_of("init", "vm-cluster", "-o", "-").replace("count: 40,", "count: 1000,")
        (pathlib.Path(folder) / "1000-machines.yaml").write_text(large, encoding="utf-8")
        unit_s, _ = plan(asked.other_program, asked.other_topology, folder)
        print(f"the other program: {unit_s:.1f} s", flush=True)
        for name in [*names, "1000-machines.yaml"]:
            cpu_s, result = plan(asked.program, name, folder)
            order = ", ".join(f"{line['quantity']} {line['model']}" for line in result["order"])
            print(f"{name:24} {cpu_s / unit_s:5.2f}  {result['verdict']:9}  {order}",
                  flush=True)


if __name__ == "__main__":
    main()
