#!/usr/bin/python3
"""Runs the manual's queries against a real Prometheus, whose targets are killed on a schedule.

Usage: real_prometheus_test.py PROGRAM. The manual's days are shortened to 15 seconds.
"""
import contextlib
import csv
import datetime
import json
import os
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request

MANUAL = pathlib.Path(__file__).resolve().parents[2] / "docs/guides/own-records.md"
SCRAPE_S = 2
SCHEDULE = [(0, 4, 11), (1, 16, 29), (0, 34, 41)]  # target, killed, restarted


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def start(stack, *command):
    process = stack.enter_context(
        subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
    stack.callback(process.kill)
    return process


def wait_for(url, is_ready=lambda body: True):
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for _ in range(6000):
        with contextlib.suppress(OSError):
            body = direct.open(url, timeout=5).read()
            if is_ready(body):
                return body
        time.sleep(0.01)
    raise TimeoutError(url)


def start_target(stack, port):
    process = start(stack, sys.executable, "-m", "http.server", "-b", "127.0.0.1", str(port))
    wait_for(f"http://127.0.0.1:{port}/metrics")
    return process


def record_schedule(stack):
    """Writes the answers to the manual's queries, and returns the true outages."""
    pathlib.Path("metrics").write_text("alive 1\n")
    ports = [free_port() for _ in range(3)]
    targets = [start_target(stack, port) for port in ports]
    pathlib.Path("prometheus.yml").write_text(json.dumps({"scrape_configs": [{
        "job_name": "node", "scrape_interval": f"{SCRAPE_S}s",
        "static_configs": [{"targets": [f"127.0.0.1:{port}" for port in ports]}]}]}))
    address = f"127.0.0.1:{free_port()}"
    start(stack, "prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
          f"--web.listen-address={address}")
    wait_for(f"http://{address}/api/v1/query?query=sum(up)", lambda body: b'"3"' in body)
    began = time.time()
    outages = []
    for target, killed_s, restarted_s in SCHEDULE:
        time.sleep(max(0, began + killed_s - time.time()))
        targets[target].kill()
        down = time.time()
        time.sleep(max(0, began + restarted_s - time.time()))
        targets[target] = start_target(stack, ports[target])
        outages.append((f"node/127.0.0.1:{ports[target]}", down, time.time()))
    time.sleep(3 * SCRAPE_S)
    queries = re.search(r"```sh\n(.*?)```", MANUAL.read_text(), re.S)[1]
    subprocess.run(["sh", "-ec", queries.replace("86400", "15")], check=True,
                   env={"PATH": os.environ["PATH"], "PROMETHEUS": f"http://{address}"})
    return outages


def main():
    program = os.path.abspath(sys.argv[1])
    with contextlib.ExitStack() as stack:
        os.chdir(stack.enter_context(tempfile.TemporaryDirectory()))
        truth = record_schedule(stack)
        table = subprocess.check_output(
            [program, "fit", *pathlib.Path().glob("up-*.json"), "--outages=-"], text=True)
    for (name, *times), row in zip(truth, csv.DictReader(table.splitlines()), strict=True):
        errors = [datetime.datetime.fromisoformat(row[column]).timestamp() - true
                  for column, true in zip(("start", "end"), times)]
        print(f"{name}: start and end are off by {errors[0]:.2f} s and {errors[1]:.2f} s")
        assert row["component"] == name and max(map(abs, errors)) <= SCRAPE_S


if __name__ == "__main__":
    main()
