#!/usr/bin/env python3
"""Tests that checks and plans pass only what is met: check_test.py PROGRAM SUITE"""
import json
import math
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
LIBRARY = pathlib.Path(__file__).resolve().parents[4] / "topologies/library"
YEAR_S = 365 * 86400


def server(failure, objectives):
    return (f"components: {{server: {{{failure}}}}}\nservices: {{site: {{through: server}}}}\n"
            f"objectives: {{{objectives}}}\n")


def database(objectives, mttf="2y", backup="", nas="{}"):
    return f"""components:
  db: {{failures: {{disk: {{mttf: {mttf}, time_to_repair: 4h, destroys_data: true}}}}}}
  {f"nas: {{kind: storage, failures: {nas}}}" if backup else ""}
groups:
  data: {{policy: primary_replica, members: db, replication: {{}},
         {f"backup: {{{backup}, by: nas}}" if backup else ""}}}
services: {{shop: {{through: data, workload: {{writes: 5/s}}}}}}
objectives: {{{objectives}}}
"""


def pair(keys, objectives, member="mttf: 180d, mttr: 20min", count=2):
    return f"""components: {{"db-[1..{count}]": {{{member}}}}}
groups: {{db: {{policy: active_standby, members: db-*, {keys}}}}}
services: {{shop: {{through: db}}}}
objectives: {{{objectives}}}
"""


WIPED = """domains: {room: {failures: {ransomware: {mttf: 10y, time_to_repair: 1h,
                                                     destroys_data: true}}}}
components: {"db-[1..2]": {domain: room, mttf: 1y, mttr: 1h}}
groups:
  g: {policy: primary_replica, members: db-*, replication: {lag: 1s}, detection: heartbeat,
      failover: 30s}
services: {s: {through: g}}
objectives: {rto: 4h}
"""
DEAD_NAS = "{dead: {mttf: 2y, time_to_repair: 50d, destroys_data: true}}"
# By name: the topology, and the reason for each objective that is not met.
UNMET = {
    "month-long repair": (server("mttf: 25y, mttr: 30d", "availability: 99.999 %, rto: 1min"),
                          {"availability": "mean", "rto_s": "event"}),
    "no backup": (database("rpo: 0 writes, rto: 1d"), {"rpo_writes": "event", "rto_s": "event"}),
    "instant failover": (pair("", "availability: 99.9999 %, rto: 10s"),
                         {"availability": "typical_values", "rto_s": "typical_values"}),
    "three years in five": (server("mttf: 2y, time_to_repair: 60min",
                                   "availability: 99.99 %, met_in: 90 %"),
                            {"availability": "share"}),
    "one month in five": (server("mttf: 140d, time_to_repair: 1h",
                                 "availability: 99.9 %, window: 30d"), {"availability": "share"}),
    "slow backup": (database("rpo: 24h", "10y", "every: 1d, ship: 2h, restore: 4h"),
                    {"rpo_s": "event"}),
    "dead NAS": (database("rpo: 4h", "5y", "every: 1h, ship: 5min, restore: 4h", DEAD_NAS),
                 {"rpo_s": "event"}),
    "manual failover": (pair("detection: heartbeat, failover: 30s, automatic: 92 %, "
                             "manual_failover: 4h", "rto: 5min", "mttf: 3y, mttr: 2d"),
                        {"rto_s": "event"}),
    "ransomware": (WIPED, {"rto_s": "event"}),
    "many long repairs": (server("mttf: 30d, mttr: 1h", "rto: 3h"), {"rto_s": "share"}),
    "durability": (database("durability: 99 %"), {"durability": "mean"}),
    "SPOF": (server("mttf: 9y, mttr: 1h", "no_spof: true, availability: 99 %"),
             {"no_spof": "rule"}),
    "mean and windows": (server("mttf: 60d, mttr: 3h", "availability: 99.9 %, window: 30d"),
                         {"availability": "mean"}),
    "scripted fault": (server("mttf: 9y, mttr: 1s", "rto: 10min")
                       + "faults: [{of: server, when: {at: 9d}, for: 1h}]\n", {"rto_s": "event"}),
    "N+1 of a dependency": (
        "components: {'web-[1..2]': {mttf: 9y, mttr: 1h}, fw: {mttf: 9y, mttr: 1h}}\n"
        "groups: {web: {policy: active_active, members: web-*}}\n"
        "services: {site: {through: web, depends_on: fw}}\nobjectives: {spare_hosts: 1}\n",
        {"spare_hosts": "rule"}),
    "overload in service hours": (
        "components: {web: {mttf: 9y, mttr: 1h, capacity: 90/s}}\n"
        "services: {site: {through: web, workload: {reads: 100/s}}}\n"
        "objectives: {availability: 99 %, service_hours: {hours: 08:00-18:00, days: mon-fri}}\n",
        {"availability": "mean"}),
}


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def nines(self, command, *arguments, texts):
        files = [self.folder / f"{name}.yaml" for name in ("old", "new")][:len(texts)]
        for file, text in zip(files, texts):
            file.write_text("nines: 1\n" + text)
        return subprocess.run([PROGRAM, command, *files, *arguments], cwd=self.folder,
                              capture_output=True, text=True)

    def result(self, command, text, *arguments, exit_code=0):
        done = self.nines(command, "--json", *arguments, texts=[text])
        self.assertEqual(done.returncode, exit_code, done.stderr)
        return json.loads(done.stdout)


class Run(Case):
    def test_fails_for_the_right_reason_and_passes_with_the_line_that_it_names(self):
        for name, (text, reasons) in UNMET.items():
            with self.subTest(name):
                done = self.nines("run", "--check", "--json", texts=[text])
                self.assertEqual((done.returncode, json.loads(done.stdout)["reasons"]),
                                 (1, reasons))
                options = [f"--set={entry}.{key}={value}"
                           for keys, entry in re.findall(r"`(.*?)` in ([\w.-]+)", done.stderr)
                           for key, value in re.findall(r"(\w+): (\{.*?\}|[^,]+)", keys)]
                self.assertEqual(self.result("run", text, "--check", *options)["verdict"], "met")

    def test_an_slo_needs_only_its_mean_unless_a_share_is_required(self):
        text = server("mttf: 2y, time_to_repair: 60min", "availability: 99.99 %")
        self.result("run", text, "--check")
        self.result("run", text, "--check=95%", exit_code=1)
        self.result("run", UNMET["three years in five"][0], "--check=50%")

    def test_solve_refuses_a_share(self):
        text = server("mttf: 2y, mttr: 1h", "availability: 99.99 %")
        self.assertEqual(self.nines("solve", "--check", "95%", texts=[text]).returncode, 2)

    def test_the_size_of_a_permanent_loss_does_not_depend_on_the_horizon(self):
        for horizon in ("30d", "10y"):
            done = self.nines("run", "--horizon", horizon, texts=[database("", "50y")])
            self.assertIn("loses 1,800 d of writes", done.stdout)

    def test_the_tail_of_an_exponential_repair_may_miss_in_a_tenth_of_the_cases(self):
        self.result("run", server("mttf: 2y, mttr: 1h", "rto: 3h"), "--check")  # 5 % miss
        self.result("run", server("mttf: 2y, time_to_repair: weibull(shape=1.1 mean=1h)",
                                  "rto: 3h"), "--check", exit_code=1)

    def test_the_share_of_years_does_not_depend_on_the_horizon(self):
        for horizon in ("30d", "10y"):
            self.result("run", server("mttf: 1y, mttr: 1h", "rto: 3h"), "--check",
                        "--horizon", horizon)
            self.result("run", UNMET["many long repairs"][0], "--check", "--horizon", horizon,
                        exit_code=1)

    def test_few_runs_do_not_hide_a_rare_outage(self):
        text = """domains: {dc: {mttf: 300y, mttr: 30d}}
components: {"w-[1..2]": {domain: dc, mttf: 1y, mttr: 1h}}
groups: {g: {policy: active_active, members: w-*, detection: perfect}}
services: {s: {through: g}}
objectives: {availability: 99.99 %}
"""
        for seed in range(1, 11):
            self.result("run", text, "--check", "--runs=100", f"--seed={seed}", exit_code=1)

    def test_solve_does_not_pass_what_it_cannot_judge(self):
        text = database("availability: 99 %, rpo: 0 writes, durability: 99.999 %, no_spof: true")
        self.assertEqual(self.result("solve", text, "--memoryless", "--check",
                                     exit_code=1)["verdicts"],
                         {"availability": "met", "rpo_writes": "not_shown",
                          "durability": "not_shown", "no_spof": "missed"})

    def test_capacity_without_requests_is_refused(self):
        done = self.nines("validate", texts=["""components:
  ups: {part: ups, capacity: 10/s}
  web: {mttf: 1y, mttr: 1h, depends_on: ups}
services: {site: {through: web, workload: {reads: 100/s}}}
"""])
        self.assertEqual(done.returncode, 3)
        self.assertIn("no request goes through", done.stderr)


class Losses(Case):
    def assert_covers(self, estimate, exact):
        self.assertLess(abs(estimate["value"] - exact), 1.3 * (estimate["high"] - estimate["low"]))
        self.assertLess(estimate["high"] - estimate["low"], 0.2 * exact)

    def test_a_permanent_loss_destroys_the_writes_of_a_lifetime_at_any_horizon(self):
        text = database("", "4y") + "costs: {lifetime: 3y, lost_write: 0.01 USD}\n"
        exact = 5 * 3 * YEAR_S / (4 + 4 / 8760)
        for horizon in ("1y", "20y"):
            result = self.result("run", text, "--horizon", horizon)
            self.assert_covers(result["services"]["shop"]["lost_writes_per_year"], exact)
            self.assert_covers(result["costs"]["cost_per_year"], 0.01 * exact)
        solved = self.result("solve", text, "--memoryless")["groups"]["data"]
        self.assertTrue(math.isclose(solved["lost_writes_per_year"]["value"], exact, rel_tol=1e-6))

    def test_no_more_writes_are_lost_than_are_made(self):
        for horizon in ("1y", "20y"):
            shop = self.result("run", database("", "2y"), "--horizon", horizon)["services"]["shop"]
            self.assertEqual(shop["lost_writes_per_year"]["value"], 5 * YEAR_S)

    def test_removing_the_backup_of_an_array_does_not_lower_the_lost_writes(self):
        def lost(keys):
            return self.result("run", f"""components:
  disk-[1..2]: {{kind: storage, mttf: 2y, mttr: 20d, destroys_data: true}}
  nas: {{depends_on: array}}
groups: {{array: {{policy: raid, level: 1, members: disk-*, rebuild: 1d, {keys}}}}}
services: {{files: {{through: nas, workload: {{writes: 5/s}}}}}}
""")["services"]["files"]["lost_writes_per_year"]["value"]

        self.assertGreater(lost("restore: 1d"), 10 * lost("backup: {every: 30d, restore: 1d}"))

    def test_one_fire_is_one_loss_of_two_groups(self):
        text = """domains: {site: {mttf: 20y, mttr: 1d, destroys_data: true}}
components: {a: {domain: site}, b: {domain: site}}
groups:
  orders: {policy: primary_replica, members: a, replication: {}}
  stock: {policy: primary_replica, members: b, replication: {}}
services: {shop: {through: [orders, stock]}}
"""
        for options in ([], ["--runs=20000"]):
            service = self.result("run", text, *options)["services"]["shop"]
            self.assert_covers(service["permanent_losses_per_year"], 1 / 20)


class Compare(Case):
    def assert_fails_unless_accepted(self, old, new):
        done = self.nines("compare", "--check", texts=[old, new])
        self.assertEqual(done.returncode, 1, done.stderr)
        names = re.findall(r"--accept ([^`]+)`", done.stderr)
        accepted = self.nines("compare", "--check", *(f"--accept={name}" for name in names),
                              texts=[old, new])
        self.assertEqual(accepted.returncode, 0, accepted.stderr)
        return names

    def test_a_newly_missed_objective_or_rule_fails(self):
        old, new = (database("rto: 12h", "1000y", f"every: 1d, ship: 2h, restore: {time}")
                    for time in ("4h", "8.5h"))
        self.assertIn("objective:rto_s", self.assert_fails_unless_accepted(old, new))
        old, new = (server(f"mttf: 1y, time_to_repair: {time}", "availability: 99.99 %")
                    for time in ("50.5min", "54.5min"))
        self.assertEqual(self.assert_fails_unless_accepted(old, new), ["objective:availability"])
        old, new = (server(f"mttf: 1y, mttr: 1h, cost: {{buy: {price} USD}}", "budget: 500 USD")
                    for price in (400, 600))
        self.assertEqual(self.assert_fails_unless_accepted(old, new), ["objective:budget"])

    def test_a_gain_from_omitting_a_key_fails(self):
        slow = pair("detection: heartbeat, failover: 10min", "")
        self.assertEqual(self.assert_fails_unless_accepted(slow, pair("", "")), ["omitted:db"])
        faster = pair("detection: heartbeat, failover: 1min", "")
        self.assertEqual(self.nines("compare", "--check", texts=[slow, faster]).returncode, 0)

    def test_a_new_name_does_not_hide_an_omitted_key(self):
        slow = pair("detection: heartbeat, failover: 10min", "")
        renamed = pair("", "").replace("{db:", "{store:").replace("through: db", "through: store")
        self.assertEqual(self.assert_fails_unless_accepted(slow, renamed), ["omitted:store"])

    def test_dropping_what_causes_or_measures_a_loss_fails(self):
        old = database("rpo: 4h", "5y", "every: 1h, ship: 5min, restore: 4h", DEAD_NAS)
        for new, name in ((old.replace("50d, destroys_data: true", "50d"), "omitted:nas"),
                          (old.replace(", workload: {writes: 5/s}", ""), "omitted:shop"),
                          (old.replace("rpo: 4h", ""), "objective:rpo_s")):
            self.assertIn(name, self.assert_fails_unless_accepted(old, new))


class Plan(Case):
    def servers(self, failure, objectives):
        return f"""components: {{"web-[1..2]": {{{failure}, cost: {{buy: 4500 USD}}}}}}
groups: {{web: {{policy: active_active, members: web-*, detection: health_check}}}}
services: {{shop: {{through: web}}}}
objectives: {{{objectives}}}
"""

    def test_keeps_the_redundancy_that_a_rare_event_needs(self):
        plan = self.result("plan", self.servers("mttf: 60y, mttr: 3d", "rto: 5min"))
        self.assertEqual((plan["chosen"], plan["verdict"]), (1, "met"))

    def test_never_chooses_a_design_that_is_just_over_its_limit(self):
        text = self.servers("mttf: 1y, mttr: 54min", "availability: 99.99 %")
        for seed in (1, 3):
            self.assertEqual(self.result("plan", text, f"--seed={seed}")["chosen"], 1)

    def test_names_the_assumption_that_stands_in_the_way(self):
        text = pair("", "availability: 99.9999 %", "mttf: 90d, mttr: 20min, cost: {buy: 9 USD}", 3)
        done = self.nines("plan", texts=[text])
        self.assertEqual(done.returncode, 1)
        self.assertIn("db fails over in no time", done.stdout)
        self.assertIn("`detection: perfect, failover: 0s` in groups.db",
                      " ".join(done.stdout.split()))
        self.assertEqual(list(self.folder.glob("*chosen*")), [])

    def test_does_not_double_a_supply_that_is_a_plain_component(self):
        for name, use in (("fibre", "through: fibre"), ("feed", "through: web, depends_on: feed")):
            done = self.nines("plan", texts=[f"""components:
  web: {{mttf: 90y, mttr: 1min, cost: {{buy: 9 USD}}}}
  {name}: {{mttf: 1y, mttr: 8h, cost: {{run: 100 USD/month}}}}
services: {{shop: {{{use}}}}}
objectives: {{availability: 99.99 %}}
"""])
            self.assertEqual(done.returncode, 1)
            self.assertIn(f"a second {name}, which may fail with the first", done.stdout)

    def test_does_not_shrink_a_dependency_of_a_service_with_load(self):
        text = self.servers("mttf: 9y, mttr: 1h", "availability: 99 %").replace(
            "through: web", "through: lb, depends_on: web, workload: {reads: 900/s}").replace(
            "components: {", "components: {lb: {mttf: 9y, mttr: 1h}, ")
        self.assertEqual(self.result("plan", text)["chosen"], 1)

    def test_the_closest_design_is_the_one_that_misses_by_least(self):
        text = pair("detection: heartbeat, failover: 20min", "rto: 15min",
                    "mttf: 2y, mttr: 8h, cost: {buy: 9 USD}")
        self.assertEqual(self.result("plan", text, exit_code=1)["closest"], 1)

    def test_applies_the_window_to_the_request_objective_of_a_study(self):
        (self.folder / "t.yaml").write_text("""nines: 1
components: {web: {mttf: 50d, time_to_repair: 1h, cost: {buy: 9 USD}}}
services: {site: {through: web, workload: {reads: 5/s}}}
objectives: {availability: 90 %, window: 30d}
""")
        (self.folder / "s.yaml").write_text(
            "nines-study: 1\ntopology: t.yaml\nobjectives: {request_availability: 99.9 %}\n")
        done = subprocess.run([PROGRAM, "plan", "s.yaml", "--json"], cwd=self.folder,
                              capture_output=True, text=True)
        self.assertEqual((done.returncode, json.loads(done.stdout)["reasons"]),
                         (1, {"requests": "share"}))


class Examples(unittest.TestCase):
    def test_each_meets_its_objectives_or_says_that_it_misses_them(self):
        for path in sorted(LIBRARY.glob("*.yaml")):
            text = path.read_text()
            if "objectives:" not in text:
                continue
            with self.subTest(path.stem):
                done = subprocess.run([PROGRAM, "run", path, "--check", "--csv"],
                                      capture_output=True, text=True)
                is_on_purpose = bool(re.search(r"# On purpose, this [\w ]+ misses", text))
                self.assertEqual((done.returncode, "MISSED" in done.stderr),
                                 (is_on_purpose, is_on_purpose), done.stderr)


if __name__ == "__main__":
    unittest.main()
