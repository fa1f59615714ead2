#!/usr/bin/env python3
"""Compares the time to an answer of two nines programs, with default options on one thread.

Prints the CPU time and peak memory of each command, and how many times as fast the new program is.
The inputs are generated Kubernetes clusters, and any topologies given. nan: stopped or failed.
"""
import argparse
import json
import os
import pathlib
import subprocess
import tempfile


def cluster_json(count: int) -> str:
    """Returns Deployments of three pods that call each other in a binary tree."""
    items: list[object] = []
    for i in range(count):
        name, labels = f"app{i}", {"app": f"app{i}"}
        probe = {"httpGet": {"path": "/health", "port": 8080}}
        calls = [{"name": f"BACKEND_{j}", "value": f"http://app{j}:8080"}
                 for j in range(2 * i + 1, min(count, 2 * i + 3))]
        container = {"name": name, "image": name, "env": calls, "livenessProbe": probe,
                     "readinessProbe": probe}
        pods = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
        items.append({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name},
                      "spec": {"replicas": 3, "selector": {"matchLabels": labels},
                               "template": pods}})
        items.append({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
                      "spec": {"type": "ClusterIP" if i else "LoadBalancer", "selector": labels,
                               "ports": [{"port": 8080}]}})
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items})


def measure(program: str, arguments: list[str], limit_s: int) -> tuple[float, float]:
    """Returns the CPU seconds and the peak megabytes."""
    process = subprocess.Popen(["timeout", "-s", "KILL", "--foreground", str(limit_s), program,
                                *arguments], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    cpu_s = usage.ru_utime + usage.ru_stime
    return cpu_s if process.returncode == 0 else float("nan"), usage.ru_maxrss / 1024


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="path of the older program")
    parser.add_argument("new", help="path of the newer program")
    parser.add_argument("topologies", type=pathlib.Path, nargs="*", help="further files to run")
    parser.add_argument("--command", default="run", help="what to do with these files")
    parser.add_argument("--services", type=int, nargs="*", default=[30, 100, 300, 1000])
    parser.add_argument("--limit", type=int, default=60, help="seconds until a command is stopped")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        commands = [[options.command, str(path), "--threads=1"] for path in options.topologies]
        for count in options.services:
            path = pathlib.Path(folder, f"{count}-services.json")
            path.write_text(cluster_json(count))
            cluster = [str(path), f"--nodes={3 * count // 10}"]
            commands += [["run", *cluster, "--threads=1"], ["spof", *cluster],
                         ["review", *cluster, "--threads=1"]]
        print(f"{'':42}{'old s':>8}{'MB':>6}{'new s':>8}{'MB':>6}{'ratio':>8}")
        for command in commands:
            old_s, old_mb = measure(options.old, command, options.limit)
            new_s, new_mb = measure(options.new, command, options.limit)
            label = f"{command[0]} {pathlib.Path(command[1]).stem}"
            print(f"{label:42}{old_s:8.2f}{old_mb:6.0f}{new_s:8.2f}{new_mb:6.0f}"
                  f"{old_s / new_s:8.1f}", flush=True)


if __name__ == "__main__":
    main()
