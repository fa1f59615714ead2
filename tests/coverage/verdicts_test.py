#!/usr/bin/python3
"""Checks that verdicts are right, and equal in all outputs: verdicts_test.py BUILD Right|Equal

Each generated design has exact answers. Its ratio is the highest of its figures, each divided by
its limit, so that it meets its objectives if the ratio is at most 1.
"""
import collections
import concurrent.futures
import csv
import json
import math
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import unittest

BUILD = pathlib.Path(sys.argv.pop(1)).resolve()
LIBRARY = pathlib.Path(__file__).resolve().parents[2] / "topologies/library"
IS_LONG = "NINES_LONG" in os.environ
HOUR_S, DAY_S, YEAR_S = 3600, 86400, 365 * 86400
PRICE = "cost: {run: 100 USD/y}"
ORDER = ["met", "not_shown", "missed"]


def nines(folder, *arguments):
    return subprocess.run([BUILD / "studies/nines", *arguments], cwd=folder, capture_output=True,
                          text=True)


def one_server(failure, objectives):
    return (f"nines: 1\ncomponents:\n  server: {{{failure}, {PRICE}}}\n"
            f"services: {{site: {{through: server}}}}\nobjectives: {{{objectives}}}\n")


def mean_downtime(luck, ratio):
    """Frequent short outages, overlaps and a rare disaster, solved for the first year."""
    count = luck.choice([1, 2, 3, 5])
    text = f"""nines: 1
domains: {{site: {{mttf: {luck.choice([30, 300, 30000])}y, mttr: {luck.choice([1, 24, 720])}h}}}}
components:
  web-[1..{count}]: {{domain: site, mttf: {luck.choice([30, 365])}d,
    mttr: {luck.choice([1, 8])}h, {PRICE}}}
groups:
  web: {{policy: active_active, members: web-*, min_healthy: {count // 2 + 1}, detection: perfect}}
services: {{site: {{through: web}}}}
"""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "t.yaml").write_text(text)
        exact = json.loads(nines(folder, "solve", "t.yaml", "--horizon=1y", "--json").stdout)
    down = exact["services"]["site"]["horizon"]["unavailability"]["value"]
    return text + f"objectives: {{availability: {100 * (1 - down / ratio):.10f} %}}\n"


def breached_windows(luck, ratio):
    """Any outage breaches its window. The mean uses at most 0.54 of the error budget."""
    mttf_s = -30 * DAY_S / math.log(1 - 0.1 * ratio)
    budget_s = luck.choice([260, 2600])
    return one_server(f"mttf: {mttf_s:.0f}s, time_to_repair: {1.5 * budget_s:.0f}s",
                      f"availability: {100 - 100 * budget_s / (30 * DAY_S):.8f} %, window: 30d")


def breached_years(luck, ratio):
    missed = luck.choice([0.01, 0.05, 0.1])
    mttf_s = -YEAR_S / math.log(1 - missed * ratio)
    return one_server(f"mttf: {mttf_s:.0f}s, time_to_repair: 80min",
                      f"availability: 99.99 %, met_in: {100 - 100 * missed:g} %")


def long_repairs(luck, ratio):
    """The tail of an exponential repair misses the RTO, in too many of the cases or years."""
    of_cases, of_years = luck.choice([(ratio, ratio / 4), (0.3, ratio)])
    mttf_s = -YEAR_S * 0.1 * of_cases / math.log(1 - 0.1 * of_years)
    return one_server(f"mttf: {mttf_s:.0f}s, mttr: 1h",
                      f"rto: {-HOUR_S * math.log(0.1 * of_cases):.0f}s")


def failed_failovers(luck, ratio):
    return f"""nines: 1
components:
  db-[1..2]: {{mttf: {luck.choice([3, 30])}y, time_to_repair: 20min, {PRICE}}}
groups:
  db: {{policy: active_standby, members: db-*, detection: heartbeat, failover: 30s,
       automatic: {100 - ratio:.4f} %, manual_failover: 4h}}
services: {{shop: {{through: db}}}}
objectives: {{rto: 5min}}
"""


def database(mttf_s, backup, objectives):
    return f"""nines: 1
components:
  db: {{failures: {{disk: {{mttf: {mttf_s:.0f}s, time_to_repair: 1h, destroys_data: true}}}},
       {PRICE}}}
  {"nas: {kind: storage, failures: {}}" if backup else ""}
groups:
  data: {{policy: primary_replica, members: db, replication: {{}}{backup}}}
services: {{shop: {{through: data, workload: {{writes: 5/s}}}}}}
objectives: {{{objectives}}}
"""


def old_backups(luck, ratio):
    """The age of the backup is uniform, so a share of the losses exceeds the RPO."""
    return database(luck.choice([5, 50]) * YEAR_S,
                    ", backup: {every: 1d, ship: 0s, restore: 2h, by: nas}",
                    f"rpo: {DAY_S * (1 - 0.01 * ratio):.0f}s")


def permanent_losses(luck, ratio):
    durability = luck.choice([0.9, 0.999, 0.99999])
    return database(-YEAR_S / (ratio * math.log(durability)), "",
                    f"durability: {100 * durability:g} %")


FAMILIES = [mean_downtime, breached_windows, breached_years, long_repairs, failed_failovers,
            old_backups, permanent_losses, mean_downtime]


def generate(number):
    luck = random.Random(number)
    ratio = 3 ** luck.uniform(-1, 1)
    return FAMILIES[number % len(FAMILIES)](luck, ratio), ratio


def judge(number):
    text, ratio = generate(number)
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "t.yaml").write_text(text)
        done = nines(folder, "run", "t.yaml", "--json", "--threads=1", f"--seed={number}")
    assert done.returncode == 0, done.stderr
    return number, ratio, json.loads(done.stdout)["verdict"]


def verdict_in_text(text):
    return "missed" if "MISSED" in text else "not_shown" if "NOT SHOWN" in text else "met"


def verdicts_in_rows(rows):
    return {measure[len("shown:"):]: ORDER[2 - round(float(low) + float(high))]
            for measure, low, high in rows if measure.startswith("shown:")}


def verdicts_in_csv(text):
    return verdicts_in_rows((row["measure"], row["low"], row["high"])
                            for row in csv.DictReader(text.lstrip("\ufeff").splitlines()))


def worst(verdicts):
    return max(verdicts.values(), key=ORDER.index)


def figures_that_break_met_objectives(result):
    for key, objective in result["objectives"].items():
        if objective["verdict"] != "met":
            continue
        kind, _, service = key.partition(":")
        met = objective["met_probability"]
        if met["value"] < objective.get("required_share", 0):
            yield key + ": too few years"
        if objective.get("error_budget", {}).get("share_used", {}).get("value", 0) > 1:
            yield key + ": over the error budget"
        for name, figures in result["services"].items():
            for row in figures.get("incidents", []) if service in ("", name) else []:
                shares = [row.get(of, {}).get(kind, {}).get("value", 0) / limit for of, limit in
                          (("miss_shares", 0.1), ("miss_shares_with_mean_repairs", 0.01))]
                if row["covered"] and max(shares) > 1:
                    yield f"{key}: {row['label']}"


def ask_all_outputs(name):
    """Returns the faults, and how other commands, with runs of their own, compare with `run`."""
    sys.path.insert(0, str(BUILD / "studies/python"))
    import nines as package
    is_generated = isinstance(name, int)
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, "t.yaml")
        path.write_text(generate(name)[0] if is_generated else name.read_text())
        path.with_name("s.yaml").write_text("nines-study: 1\ntopology: t.yaml\n")

        def run(*arguments):
            return nines(folder, *arguments, "--threads=1")

        result = json.loads(run("run", "t.yaml", "--json").stdout)
        verdict, verdicts = result["verdict"], result["verdicts"]
        checked = run("run", "t.yaml", "--check", "--report=r.html", "--no-figures")
        report = re.sub(r"<pre.*?</pre>", "", path.with_name("r.html").read_text(), flags=re.S)
        same_runs = {
            "objectives": {key: entry["verdict"] for section in ("objectives", "rules")
                           for key, entry in result.get(section, {}).items()} == verdicts,
            "text": verdict_in_text(checked.stdout) == verdict,
            "message": verdict_in_text(checked.stderr) == verdict,
            "exit code": checked.returncode == (verdict != "met"),
            "report": verdict_in_text(report) == verdict and (verdict == "met"
                                                              or ">Meets" not in report),
            "details": verdict_in_text(run("run", "t.yaml", "--details").stdout) == verdict,
            "CSV": verdicts_in_csv(run("run", "t.yaml", "--csv").stdout) == verdicts,
            "Python": package.load(str(path)).run(threads=1).verdicts == verdicts}
        run("study", "run", "s.yaml")
        stored = json.loads(nines(folder, "study", "export", "s.db").stdout)["designs"][0]
        same_runs["store"] = stored["verdicts"] == verdicts_in_csv(
            nines(folder, "study", "export", "s.db", "--csv").stdout)
        others = {"study": stored["verdict"]}
        if is_generated:
            compared = json.loads(run("compare", "t.yaml", "t.yaml", "--json").stdout)
            planned = run("plan", "s.yaml", "--json")
            others |= {"compare": compared["designs"][0]["verdict"],
                       "plan": json.loads(planned.stdout)["designs"][0]["verdict"]}
            same_runs["exit code of plan"] = planned.returncode == (others["plan"] != "met")
        if (BUILD / "tests/nines_gui_models").exists():
            lines = subprocess.run([BUILD / "tests/nines_gui_models", "t.yaml", "results"],
                                   cwd=folder, capture_output=True, text=True, check=True).stdout
            same_runs["GUI"] = verdicts == verdicts_in_rows(
                (row[1], row[-2], row[-1]) for row in csv.reader(lines.splitlines()))
    faults = [output for output, is_equal in same_runs.items() if not is_equal]
    faults += figures_that_break_met_objectives(result)
    faults += [f"{command} says {other}" for command, other in others.items()
               if {other, verdict} == {"met", "missed"}]
    return [f"{name}: {fault}" for fault in faults], [
        (command, verdict, other, str(name)) for command, other in others.items()]


def in_parallel(function, items):
    with concurrent.futures.ProcessPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(pool.map(function, items))


class Right(unittest.TestCase):
    def test_met_means_met_and_clear_cases_are_decided(self):
        cases = in_parallel(judge, range(1, 201 if IS_LONG else 9))
        wrong = [case for case in cases if case[1] > 1 and case[2] == "met"]
        clear = [case for case in cases if case[1] <= 0.8]
        undecided = [case for case in clear if case[2] != "met"]
        print(collections.Counter(verdict for _, _, verdict in cases), "wrongly met:", wrong,
              "wrongly missed:", [c for c in cases if c[1] <= 1 and c[2] == "missed"],
              f"of {len(clear)} a fifth inside, not met:", undecided)
        self.assertLessEqual(len(wrong), len(cases) // 200)
        self.assertLessEqual(len(undecided), 0.05 * len(clear))


class Equal(unittest.TestCase):
    def test_every_output_shows_the_same_verdict(self):
        examples = [path for path in sorted(LIBRARY.glob("*.yaml"))
                    if re.search(r"objectives:", path.read_text())]
        names = [*range(1, 201), *examples] if IS_LONG else [4, 5, LIBRARY / "checkout.yaml"]
        results = in_parallel(ask_all_outputs, names)
        pairs = [pair for _, of_design in results for pair in of_design]
        print(f"{len(names)} designs; of {len(pairs)} verdicts of other commands, these differ:",
              *(pair for pair in pairs if pair[1] != pair[2]), sep="\n")
        self.assertEqual([fault for faults, _ in results for fault in faults], [])


if __name__ == "__main__":
    unittest.main()
