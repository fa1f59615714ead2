#!/usr/bin/python3
"""Checks that all commands give one answer for one design: commands_agree_test.py BUILD [CASES]

Each generated topology has frequent small faults, a rare disaster that loses data, prices and
objectives. Its times are exponential, so `nines solve` gives the exact value of each figure.
The commands get different seeds, so that their errors are independent.
"""
import collections
import concurrent.futures
import json
import math
import os
import pathlib
import random
import re
import shlex
import statistics
import subprocess
import sys
import tempfile

BUILD = pathlib.Path(sys.argv[1]).resolve()
CASES = int(sys.argv[2]) if sys.argv[2:] else 48 if os.environ.get("NINES_LONG") else 1
YEAR_S = 365 * 86400
DOWN, LOST, COST = "unavailability", "lost_writes_per_year", "cost_per_year"
MEASURES = (DOWN, LOST, COST, "outages_per_year", "failed_requests_per_year",
            "data_losses_per_year")
MARK = "rare_causes_may_be_missing"
# `design` is "today" for the generated topology itself.
Figure = collections.namedtuple("Figure", "case command design measure value low high exact marked")


def topology_text(luck, web_servers, write_price):
    def time(*means):
        return f"exponential(mean={luck.choice(means)})"

    def mode(mttfs, mttrs, more=""):
        return f"{{mttf: {luck.choice(mttfs)}, mttr: {luck.choice(mttrs)}{more}}}"

    destroys = ", destroys_data: true"
    fire = mode(["200y", "2000y", "20000y"], ["5min", "4h", "12h"], destroys)
    disk = luck.choice(["", ", disk: " + mode(["4y", "10y"], ["4h", "12h"], destroys)])
    failover = luck.choice(["", *[f", detection: perfect, failover: {time('20s', '2min')}"] * 2])
    return f"""nines: 1
domains:
  site: {{failures: {{fire: {fire}}}}}
components:
  users: {{kind: client}}
  web-[1..{web_servers}]:
    kind: node
    failures: {{crash: {mode(["60d", "1y"], ["2min", "20min"])}}}
    cost: {{run: 1000 USD/y}}
  db-[1..2]:
    kind: node
    domain: site
    failures: {{crash: {mode(["90d", "180d"], ["10min", "2h"])}{disk}}}
    cost: {{run: 3000 USD/y}}
groups:
  web: {{policy: active_active, members: web-*, detection: perfect}}
  db: {{policy: primary_replica, members: db-*, replication: {{lag: {time("200ms", "2s")}}},
       backup: {{every: {luck.choice([2, 24])}h, restore: {time("20min", "6h")}}}{failover}}}
services:
  shop: {{from: users, through: [web, db], workload: {{writes: 20/s}}, downtime_cost: 5000 USD/h}}
costs: {{lost_write: {write_price} USD}}
"""


def memoryless(text):
    """Gives backups the same mean age. Simulating them at random times would be far slower."""
    return re.sub(r"every: (\d+)h", lambda m: f"every: exponential(mean={int(m[1]) // 2}h)", text)


def measures_in(result):
    """Returns the figures of `run` or `solve`."""
    found = {**result["services"]["shop"], **result["groups"]["db"], **result.get("costs", {})}
    return {measure: found[measure] for measure in MEASURES if measure in found}


def worst_verdict(verdicts):
    return max(verdicts, key=["met", "not_shown", "missed"].index)


class Case:
    def __init__(self, number, folder):
        self.number, self.folder, self.figures, self.verdicts = number, folder, [], {}
        luck = random.Random(number)
        web_servers, self.write_price = luck.choice([1, 2, 2]), luck.choice([0.1, 2])
        text = topology_text(luck, web_servers, self.write_price)
        (folder / "today.yaml").write_text(text)
        slo = 100 * (1 - luck.choice([2, 30]) * self.solve("today.yaml")[DOWN])
        recovery = luck.choice(["", ", rto: 3d", ", rpo: 1min", ", rpo: 0 writes"])
        text += f"objectives: {{availability: {slo:.9f} %{recovery}}}\n"
        (folder / "today.yaml").write_text(text)
        # The other design differs either in its frequent faults or only in its disaster.
        added_servers = number % 2
        web = f"web-[1..{web_servers}]"
        fire = re.search(r"fire: {mttf: (\w+)", text)
        if added_servers:
            factor = f'count: "{web}", values: [{web_servers}, {web_servers + 1}]'
            text = text.replace(web, f"web-[1..{web_servers + 1}]")
        else:
            factor = f"path: domains.site.failures.fire.mttf, values: [{fire[1]}, 5000y]"
            text = text.replace(fire[0], "fire: {mttf: 5000y")
        (folder / "other.yaml").write_text(text)
        (folder / "sweep.yaml").write_text(
            f"nines-study: 1\ntopology: today.yaml\nseed: {self.seed()}\n"
            f"factors: {{change: {{{factor}}}}}\n")
        self.exact = {name: self.solve(f"{name}.yaml") for name in ("today", "other")}
        self.add_exact_cost("today", 6000 + 1000 * web_servers)
        self.add_exact_cost("other", 6000 + 1000 * (web_servers + added_servers))
        self.add_exact_difference("other")

    def seed(self):
        return 1000 * self.number + len(self.figures) + len(list(self.folder.iterdir()))

    def nines(self, *arguments):
        done = subprocess.run([BUILD / "studies/nines", *arguments], cwd=self.folder,
                              capture_output=True, text=True)
        assert done.returncode in (0, 1) or arguments[0] == "solve", (self.number, done.stderr)
        return done.stdout

    def simulate(self, *arguments):
        return json.loads(self.nines(*arguments, "--json", "--threads=1", f"--seed={self.seed()}"))

    def solve(self, file, *options):
        """Returns nothing for a changed design that is too large or has fixed times."""
        (self.folder / "exact.yaml").write_text(memoryless((self.folder / file).read_text()))
        max_states = 10_000 if options or file == "chosen.yaml" else 100_000
        result = json.loads(self.nines("solve", "exact.yaml", *map(memoryless, options), "--json",
                                       f"--max-states={max_states}") or "{}")
        if "services" not in result:
            return {}
        return {measure: e["value"] for measure, e in measures_in(result).items()}

    def add_exact_cost(self, design, running_cost):
        exact = self.exact[design]
        exact[COST] = running_cost + 5000 * 8760 * exact[DOWN] + self.write_price * exact[LOST]

    def add_exact_difference(self, design):
        self.exact[design + " - today"] = {
            measure: value - self.exact["today"][measure]
            for measure, value in self.exact[design].items()}

    def add(self, command, design, measure, e, marked, scale=1):
        if self.exact[design].get(measure) is None:
            return
        low, high = sorted(scale * (unbounded if e[key] is None else e[key])
                           for key, unbounded in (("low", -math.inf), ("high", math.inf)))
        self.figures.append(Figure(self.number, command, design, measure, scale * e["value"], low,
                                   high, self.exact[design][measure], marked))

    def add_rows(self, command, design, rows):
        marked = any(row["measure"].startswith("seldom_seen") for row in rows)
        for row in rows:
            if "/" not in row.get("subject", row.get("service", "")):
                self.add(command, design, row["measure"], row, marked)

    def add_pair(self, command, result):
        today, other = result["designs"]
        self.add_rows(command, "today", today["estimates"])
        self.add_rows(command, "other", other["estimates"])
        self.add_rows(command, "other - today", other["differences"])

    def ask_run(self):
        for design in ("today", "other"):
            result = self.simulate("run", design + ".yaml")
            for measure, e in measures_in(result).items():
                self.add("run", design, measure, e, "seldom_seen" in str(result))
            self.verdicts[design, "run"] = worst_verdict(
                o["verdict"] for o in result["objectives"].values())

    def ask_compare_and_study(self):
        self.add_pair("compare", self.simulate("compare", "today.yaml", "other.yaml"))
        self.nines("study", "run", "sweep.yaml", "--threads=1")
        study = json.loads(self.nines("study", "export", "sweep.db"))
        self.add_pair("study", study)
        for name, design in zip(("today", "other"), study["designs"]):
            self.verdicts[name, "study"] = worst_verdict(design["verdicts"].values())

    def ask_review(self):
        review = self.simulate("review", "today.yaml")
        self.add("review", "today", DOWN, review["entries"][0]["failed_per_year_s"],
                 MARK in review, 1 / YEAR_S)
        self.add("review", "today", LOST, review[LOST], MARK in review)
        for change in review["changes"] + review["data_changes"]:
            name, marked, saved = change["title"], MARK in change, change["saves_per_year_s"]
            if name not in self.exact:
                self.exact[name] = self.solve("today.yaml",
                                              *shlex.split(change["write"].strip("`")))
                self.add_exact_difference(name)
                lost = change.get(LOST) or change["lost_writes_after_per_year"]
                self.add("review", name, LOST, lost, marked)
                self.add("review", name + " - today", DOWN, saved.get("shop", saved), marked,
                         -1 / YEAR_S)
            if "saves_writes_per_year" in change:
                self.add("review", name + " - today", LOST, change["saves_writes_per_year"],
                         marked, -1)

    def add_planned(self, command, name, design):
        for measure in (DOWN, COST):
            self.add(command, name, measure, design[measure], MARK in design)
        self.verdicts[name, command] = design["verdict"]

    def ask_plan(self):
        search = self.simulate("plan", "today.yaml", "-o", "chosen.yaml")
        self.add_planned("plan", "today", search["designs"][0])
        if search["chosen"] not in (None, 1):
            self.exact["chosen"] = self.solve("chosen.yaml")
            self.add_planned("plan", "chosen", search["designs"][search["chosen"] - 1])
            self.verdicts["chosen", "run"] = worst_verdict(
                o["verdict"]
                for o in self.simulate("run", "chosen.yaml")["objectives"].values())
        plan = self.simulate("plan", "sweep.yaml")
        for name, design in zip(("today", "other"), plan["designs"]):
            self.add_planned("plan of a study", name, design)

    def ask_python(self):
        sys.path.insert(0, str(BUILD / "studies/python"))
        import nines
        results = nines.load(str(self.folder / "today.yaml")).run(seed=self.seed(), threads=1)
        self.add_rows("python", "today", [
            {"measure": measure, "value": e.value, "low": e.low, "high": e.high}
            for subject in ("shop", "db", "") for measure, e in results[subject].items()])
        self.verdicts["today", "python"] = worst_verdict(results.verdicts.values())

    def ask_gui(self):
        done = subprocess.run([BUILD / "tests/nines_gui_models", "today.yaml"], cwd=self.folder,
                              capture_output=True, text=True, check=True)
        lines = [line.split(",") for line in done.stdout.splitlines()]
        self.verdicts.update({("today", line[0]): line[1] for line in lines if len(line) == 2})
        for page in ("GUI plan", "purchase report", "GUI results"):
            rows = [dict(zip(("value", "low", "high"), map(float, line[-3:])), measure=line[1])
                    for line in lines if line[0] == page and len(line) > 2]
            self.add_rows(page, "today", rows)
        is_met = all(row["value"] for row in rows if row["measure"].startswith("shown:"))
        self.verdicts["today", "GUI results"] = "met" if is_met else "not_shown"

    def contradictions(self):
        """With fewer runs, a command may leave open what `run` decides, but never the reverse."""
        return [f"case {self.number}, {design}: {command} says {verdict}, run {of_run}"
                for (design, command), verdict in self.verdicts.items()
                if verdict not in ((of_run := self.verdicts[design, "run"]), "not_shown")]


def ask_all_commands(number):
    with tempfile.TemporaryDirectory() as folder:
        case = Case(number, pathlib.Path(folder))
        for ask in (case.ask_run, case.ask_compare_and_study, case.ask_review, case.ask_plan,
                    case.ask_python, case.ask_gui):
            ask()
    return case


def standard_errors(figure):
    margin = abs((figure.high if figure.exact > figure.value else figure.low) - figure.value)
    return 1.96 * abs(figure.exact - figure.value) / max(margin, 1e-300)


def judge(title, figures, run_widths, min_coverage):
    covered = statistics.mean(f.low <= f.exact <= f.high for f in figures)
    marked = statistics.mean(f.marked for f in figures)
    width = statistics.median((f.high - f.low) / run_widths[f.case, f.design, f.measure]
                              for f in figures if (f.case, f.design, f.measure) in run_widths)
    print(f"{title}: {len(figures)} intervals, {covered:.1%} cover, {marked:.1%} marked, "
          f"median width {width:.2f} of that of run")
    # In a small sample, only the limits on single figures and verdicts are more than chance.
    return CASES < 20 or (covered >= min_coverage
                          and (title != "all" or (marked <= 0.05 and width <= 2)))


def main():
    with concurrent.futures.ProcessPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        cases = list(pool.map(ask_all_commands, range(1, CASES + 1)))
    figures = [figure for case in cases for figure in case.figures]
    run_widths = {(f.case, f.design, f.measure): f.high - f.low
                  for f in figures if f.command == "run"}
    faults = [line for case in cases for line in case.contradictions()]
    faults += [f"{standard_errors(f):.1f} standard errors: {f}"
               for f in figures if standard_errors(f) > 5 and not f.marked]
    for command in sorted({f.command for f in figures}):
        if not judge(command, [f for f in figures if f.command == command], run_widths, 0.88):
            faults.append(f"too few intervals of {command} cover")
    print("verdicts, beside that of run:", dict(collections.Counter(
        (verdict, case.verdicts[design, "run"])
        for case in cases for (design, _), verdict in case.verdicts.items())))
    if not judge("all", figures, run_widths, 0.92):
        faults.append("all intervals together miss a limit")
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
