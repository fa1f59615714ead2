#!/usr/bin/python3
"""Tests `nines plan` and `nines review` on topologies. Usage: search_test.py PROGRAM [TEST…]"""
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

import yaml

from problems import YEAR_H, Problem, varied_purchase

PROGRAM = os.path.abspath(sys.argv.pop(1))
IS_LONG = "NINES_LONG" in os.environ
# Those in which a change that `review` knows is worth making.
EXAMPLES_WITH_SPOF = """one-server san-hidden-spof aws-managed-services
checkout expired-certificate haproxy-backup-database
kubernetes-stateful-set l4-switch-pair memcached nginx-passive order-queue rabbitmq-pause-minority
raid-1 raid-5 raid-6 rds-multi-az redis-min-replicas security-incidents spof-moved
three-replicas-across-zones two-racks-shared-power two-sites-asynchronous
two-sites-synchronous ups-and-generator vsphere-ha zfs-raidz2""".split()

RACKS = """nines: 1
types:
  server: {cost: {buy: 5000 USD, owned: 2}, failures: {crash: {mttf: 1y, mttr: 4h}}}
domains:
  rack-[1..2]: {cost: {run: 100 USD/y}, failures: {power: {mttf: 2y, mttr: 8h}}}
components:
  users: {kind: client}
  switch-1: {kind: switch, domain: rack-1, failures: {crash: {mttf: 9y, mttr: 1h}}}
  switch-2: {kind: switch, domain: rack-2, failures: {crash: {mttf: 9y, mttr: 1h}}}
  web-[1..2]: {kind: node, type: server, domain: rack-1}  # bought last year
links:
  uplink: {between: [users, switch-*]}
  cable: {between: [switch-1, web-*]}
groups:
  web: {policy: active_active, members: web-*, min_healthy: 2, detection: perfect}
services:
  shop: {from: users, through: web}
objectives: {availability: 99.99 %}
"""

DATABASE = """nines: 1
types:
  server:
    cost: {run: 1000 USD/y}
    failures: {crash: {mttf: 100d, mttr: 10h}}
domains:
  dc-[1..2]: {cost: {run: 100 USD/y}, failures: {power: {mttf: 2y, mttr: 8h}}}
components:
  users: {kind: client}
  db-1: {kind: node, type: server, domain: dc-1}
  db-2: {kind: node, type: server, domain: dc-2}
groups:
  db: {policy: primary_replica, members: db-*, detection: perfect, failover: 5s,
       replication: {lag: 1s}}
services:
  shop: {from: users, through: db, workload: {writes: 1/s}}
objectives: {availability: 99.9 %}
"""

SMALL_SERVERS = """nines: 1
types:
  small: {capacity: 100/s, cost: {run: 1000 USD/y}, failures: {crash: {mttf: 1y, mttr: 4h}}}
  large: {like: small, capacity: 500/s, cost: {run: 2500 USD/y}}
components:
  users: {kind: client}
  web-[1..6]: {kind: node, type: small}
groups:
  web: {policy: active_active, members: web-*}
services:
  shop: {from: users, through: web, workload: {reads: 450/s}, serves_at_least: 100 %}
objectives: {availability: 99.99 %}
"""


def with_type(text, entry):
    return text.replace("domains:", f"  {entry}\ndomains:")


class CommandTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def nines(self, *arguments):
        done = subprocess.run([PROGRAM, *arguments, "--json"], cwd=self.folder, text=True,
                              capture_output=True)
        has_limit = any(a.startswith("--time-limit") for a in arguments)
        self.assertIn(done.returncode, (0, 1, 4) if has_limit else (0, 1), done.stderr)
        return json.loads(done.stdout)

    def plan(self, text, *options):
        (self.folder / "shop.yaml").write_text(text)
        return self.nines("plan", "shop.yaml", *options)

    def steps(self, text):
        result = self.plan(text)
        return "; ".join(result["search"]["steps"][result["chosen"] - 1])


class Plan(CommandTest):
    def test_new_members_are_paid_for_and_linked_in_their_own_rack(self):
        result = self.plan(RACKS)
        self.assertEqual(result["spofs"], [])
        self.assertEqual(result["designs"][result["chosen"] - 1]["lifetime_costs"]["buy"], 10000)
        self.assertIn("# bought last year", (self.folder / "shop-chosen.yaml").read_text())

    def test_a_copy_of_an_owned_server_shares_its_inputs_in_the_report(self):
        self.plan("""nines: 1
components:
  users: {kind: client}
  web: {kind: node, cost: {buy: 900 USD, owned: 1}, failures: {crash: {mttf: 1y, mttr: 20h}}}
groups: {site: {policy: active_active, members: web, detection: perfect}}
services: {shop: {from: users, through: site}}
objectives: {availability: 99.99 %}
""", "--report", "report.html")
        report = (self.folder / "report.html").read_text()
        self.assertEqual(report.count("Time to failure of web"), 1)
        self.assertRegex(report, r"<h1>Buy 1\s×\sweb<")

    def test_threads_change_nothing_and_no_file_is_overwritten(self):
        (self.folder / "shop-chosen.yaml").write_text("mine")
        self.assertEqual(self.plan(RACKS, "--threads=1"), self.plan(RACKS, "--threads=7"))
        self.assertEqual((self.folder / "shop-chosen.yaml").read_text(), "mine")

    def test_a_part_without_a_price_is_named_and_not_bought(self):
        result = self.plan(RACKS.replace("cost: {buy: 5000 USD, owned: 2}, ", ""))
        self.assertIsNone(result["chosen"])
        self.assertIn("web", result["search"]["unpriced"])

    def test_the_cheapest_design_without_a_spof_is_shown_too(self):
        result = self.plan(DATABASE.replace("99.9 %", "99 %"))
        self.assertEqual(len(result["spofs"]), 2)
        self.assertEqual(result["search"]["cheapest_without_spof"], 1)

    def test_a_listed_type_replaces_the_one_that_it_is_like(self):
        self.assertIn("use cheap for", self.steps(
            with_type(DATABASE, "cheap: {like: server, cost: {run: 700 USD/y}}")))

    def test_fewer_large_servers_replace_small_ones(self):
        self.assertIn("use large for", self.steps(SMALL_SERVERS))

    def test_a_stated_lag_survives_a_change_of_the_mode_and_back(self):
        text = DATABASE.replace("lag: 1s", "lag: 1min").replace("99.9 %}", "99.9 %, rpo: 5s}")
        self.plan(text, "--output=best.yaml")
        group = yaml.safe_load((self.folder / "best.yaml").read_text())["groups"]["db"]
        self.assertNotIn("lag", group["replication"])

    def test_an_in_sync_set_saves_writes_without_a_third_member(self):
        self.assertEqual(self.steps(DATABASE + "costs: {lost_write: 100 USD}\n"),
                         "move db-2 to dc-1; replicate db to an in-sync set; give up dc-2; "
                         "unset replication.lag of db")

    def test_a_witness_in_an_empty_site_is_cheaper_than_a_third_member(self):
        text = with_type(DATABASE, "witness: {like: server, cost: {run: 50 USD/y}}")
        text = text.replace("[1..2]", "[1..3]").replace("perfect", "heartbeat, quorum: true")
        self.assertIn("the witness of db", self.steps(text.replace("99.9 %", "99.99 %")))

    def test_a_backup_is_bought_if_lost_writes_cost_more(self):
        text = with_type(DATABASE, "backup: {cost: {run: 50 USD/y}}")
        text = text.replace("mttr: 10h", "mttr: 10h, destroys_data: true")
        self.assertIn("back up db", self.steps(text + "costs: {lost_write: 0.01 USD}\n"))

    def test_the_choice_changes_where_the_closed_form_says(self):
        # One site is down 8 h in `mttf`, and the pair 0.002 %. They make 0.07 % at 1.34 years.
        doubts = self.plan(DATABASE.replace("99.9 %", "99.93 %"), "--sensitivity")["doubts"]
        threshold, = [d["changes_at"] for d in doubts
                      if d["path"].endswith("power.mttf") and "changes_at" in d]
        self.assertAlmostEqual(float(threshold.rstrip("y")), 1.34, delta=0.1)

    def test_a_count_factor_spreads_a_group_over_its_domains(self):
        (self.folder / "base.yaml").write_text(DATABASE)
        self.plan("nines-study: 1\ntopology: base.yaml\nfactors: {n: {count: db, values: [4]}}\n",
                  "--output=four.yaml")
        components = yaml.safe_load((self.folder / "four.yaml").read_text())["components"]
        self.assertEqual([str(components).count(site) for site in ("dc-1", "dc-2")], [2, 2])


class Outputs(CommandTest):
    def command(self, *arguments):
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, text=True,
                              capture_output=True)

    def test_a_site_that_can_burn_is_given_up_or_taken_up(self):
        text = DATABASE.replace("mttr: 8h", "mttr: 8h, destroys_data: true").replace(
            "failover: 5s,", "failover: 5s, backup: {every: 1d, restore: 1h},")
        self.assertIn("give up dc-2", self.steps(text.replace("99.9 %", "99 %")))
        self.assertIn("start using dc-2", self.steps(
            text.replace("domain: dc-2", "domain: dc-1").replace("99.9 %", "99.99 %")))

    def test_invalid_designs_are_counted_and_explained(self):
        text = DATABASE.replace("99.9 %", "99 %").replace("primary_replica", "quorum").replace(
            "detection: perfect, failover: 5s,", "write_quorum: 2,")
        search = self.plan(text.replace("replication: {lag: 1s}", "read_quorum: 1"))["search"]
        self.assertEqual(search["invalid_designs"], 1)
        self.assertEqual(search["invalid_changes"],
                         ["remove db-2: 'write_quorum' is 2; group 'db' has 1 member"])
        self.assertIn("Not tried", self.command("plan", "shop.yaml").stdout)

    def test_no_output_overwrites_another_and_the_json_names_the_file(self):
        (self.folder / "shop-chosen.yaml").write_text("mine")
        self.assertEqual(self.plan(RACKS)["design_file"], "shop-chosen-2.yaml")
        for options in (["-o", "x", "--report", "./x"], ["--json", "-o", "-"]):
            self.assertEqual(self.command("plan", "shop.yaml", *options).returncode, 2)

    def test_the_chosen_design_keeps_the_short_forms_and_line_endings_of_its_file(self):
        text = """nines: 1
components:
  web-1: {mttf: 1y, mttr: 4h, cost: {run: 1000 USD/y}}  # leased
  db: {availability: 99.9999 %, cost: {run: 9000 USD/y}}
groups:
  web: {policy: active_active, members: web-*, detection: perfect}
services:
  shop: {through: [web, db]}
objectives: {availability: 99.99 %}
"""
        (self.folder / "shop.yaml").write_text(text, newline="\r\n")
        self.nines("plan", "shop.yaml", "-o", "chosen.yaml")
        lines = (self.folder / "chosen.yaml").read_bytes().decode().split("\r\n")
        self.assertNotIn("\n", "".join(lines))
        added = "  web-2: {mttf: 1y, mttr: 4h, cost: {run: 1000 USD/y}}\n"
        stamp = lines.pop(-2)
        self.assertTrue(stamp.startswith("# nines replaces"))
        self.assertEqual("\n".join(lines), text.replace("groups:", added + "groups:"))

    def test_many_like_weak_points_are_advised_together(self):
        names = [f"t{i}" for i in range(25)]
        (self.folder / "shop.yaml").write_text(yaml.safe_dump({
            "nines": 1, "services": {"shop": {"from": "users", "through": names}},
            "components": {"users": {"kind": "client"}} | {
                f"{t}-1": {"kind": "node", "failures": {"f": {"mttf": "1y", "mttr": "3h"}}}
                for t in names},
            "groups": {t: {"policy": "active_active", "members": f"{t}-*"} for t in names}}))
        advice = self.nines("review", "shop.yaml")["changes"][0]
        self.assertEqual(advice["verdict"], "advised")
        self.assertIn("add t0-2, t1-2", advice["title"])
        self.assertAlmostEqual(advice["saves_per_year_s"]["shop"]["value"] / 3600, 75, delta=10)

    def test_a_backtick_in_a_name_stays_in_the_printed_option(self):
        (self.folder / "shop.yaml").write_text(DATABASE.replace("db-", "d`b-").replace(
            "  d`b-2: {kind: node, type: server, domain: dc-2}\n", ""))
        self.assertRegex(self.command("review", "shop.yaml", "--markdown").stdout,
                         r"`` --set 'components.d`b-2=.* ``")

    def test_a_study_is_validated(self):
        (self.folder / "base.yaml").write_text(DATABASE)
        (self.folder / "study.yaml").write_text(
            "nines-study: 1\ntopology: base.yaml\nfactors: {n: {count: db, values: [2, 3]}}\n")
        self.assertIn("valid: 1 factor, 2 designs", self.command("validate", "study.yaml").stdout)


class Steps(CommandTest):
    """Compares the input with the written file, key by key."""
    # The keys that a step names in other words.
    PHRASES = {"domain": "move ", "type": "use ", "replication.mode": "replicate ",
               "backups": "back up ", "witness": "the witness of "}

    def entries(self, path):
        def flatten(value, prefix):
            if not isinstance(value, dict):
                return {prefix[:-1]: value if isinstance(value, list) else [value]}
            return {k: v for key, inner in value.items() if key != "source"
                    for k, v in flatten(inner, f"{prefix}{key}.").items()}
        written = subprocess.run([PROGRAM, "validate", path, "--write"], cwd=self.folder,
                                 capture_output=True, check=True).stdout
        return {(section, name): flatten(entry, "")
                for section, entries in yaml.safe_load(written).items()
                if isinstance(entries, dict) and section != "types"
                for name, entry in entries.items()}

    def test_every_difference_is_named(self):
        differences = 0
        for seed in range(200 if IS_LONG else 4):
            text = varied_purchase(seed)
            # A near tie can take millions of runs. The steps must also fit the best design so far.
            result = self.plan(text, "--output=best.yaml", "--time-limit=60s")
            if result["chosen"] is None:
                continue
            steps = result["search"]["steps"][result["chosen"] - 1]
            if "spread" not in text:  # only `plan` accepts an empty domain
                (self.folder / "shop.yaml").write_text(text.replace("dc-[1..2]", "dc-1"))
            before, after = self.entries("shop.yaml"), self.entries("best.yaml")
            new_or_gone = {name for _, name in before.keys() ^ after.keys()}
            for entry in before.keys() | after.keys():
                own = [s for s in steps if entry[1] in re.split("[ ,;]+", s)]
                if entry not in before or entry not in after:
                    differences += 1
                    self.assertTrue(own, (seed, entry, steps))
                    continue
                for key in before[entry].keys() | after[entry].keys():
                    old, new = ([v for v in side[entry].get(key, []) if v not in new_or_gone]
                                for side in (before, after))
                    words = [key] + [p for k, p in self.PHRASES.items() if key.startswith(k)]
                    if key.startswith(("cost.", "capacity")):
                        words.append("use ")
                    differences += old != new
                    self.assertTrue(old == new or any(w in s for s in own for w in words),
                                    (seed, entry, key, old, new, steps))
        print(f"{differences} differences")
        self.assertGreater(differences, 0)


class Optimum(CommandTest):
    def test_the_search_finds_what_enumeration_does(self):
        ratios = []
        for seed in range(40 if IS_LONG else 3):
            problem = Problem(seed)
            self.assertIsNotNone(self.plan(problem.yaml(), "--output=best.yaml")["chosen"], seed)
            members = yaml.safe_load((self.folder / "best.yaml").read_text())["components"]
            places = [(m.get("type"), m.get("domain")) for m in members.values()]
            cost, unavailability = problem.solve(
                [[places.count((tier, f"dc-{s + 1}")) for s in range(len(problem.sites))]
                 for tier in "abc"])
            ratios.append(cost / problem.least_cost())
            print(f"{seed}: {ratios[-1]:.4f} of the least cost, "
                  f"{unavailability / problem.limit:.2f} of the limit", flush=True)
            self.assertLessEqual(unavailability, 1.05 * problem.limit)
        self.assertLessEqual(max(ratios), 1.05)
        self.assertLessEqual(sum(ratio > 1.0001 for ratio in ratios), len(ratios) // 20)


class Review(CommandTest):
    def failed_s(self, example, service, *options):
        """Returns the limits of the share of failed requests times a year."""
        result = self.nines("run", example, "--seed=7", *options)["services"][service]
        served = result.get("request_availability") or result["availability"]
        return [(1 - served[limit]) * YEAR_H * 3600 for limit in ("high", "low")]

    def test_the_first_advice_saves_what_it_says(self):
        for example in EXAMPLES_WITH_SPOF[:None if IS_LONG else 2]:
            with self.subTest(example):
                advice = self.nines("review", example)["changes"][0]
                self.assertEqual(advice["verdict"], "advised")
                said = advice["saves_per_year_s"][advice["entry"]]
                before = self.failed_s(example, advice["entry"])
                after = self.failed_s(example, advice["entry"], *shlex.split(advice["write"]))
                low, high = before[0] - after[1], before[1] - after[0]
                print(f"{example}: {advice['title']}: said {said['low']:.0f} to "
                      f"{said['high']:.0f} s, saved {low:.0f} to {high:.0f} s", flush=True)
                self.assertTrue(low <= said["high"] and said["low"] <= high)


if __name__ == "__main__":
    unittest.main()
