#!/usr/bin/python3
"""Tests `nines fit` on operating records, and `nines run --history`. Usage: PROGRAM [TEST…]"""
import csv
import datetime
import json
import math
import os
import pathlib
import random
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

PROGRAM = os.path.abspath(sys.argv.pop(1))
IS_LONG = "NINES_LONG" in os.environ
START = 1735689600  # 2025-01-01
HOUR, DAY = 3600, 86400
YEAR = ("--since=2025-01-01", "--until=2026-01-01")
UNITS = {"s": 1, "min": 60, "h": HOUR, "d": DAY}
SERVER = """nines: 1
types: {server: {failures: {crash: {mttf: 91d, mttr: 2h, source: guess}}}}
components: {users: {kind: client}, web: {kind: node, type: server}}
groups: {front: {policy: active_active, members: web}}
services: {shop: {from: users, through: front}}
"""
DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web}]}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
"""


def date(seconds):
    return f"{datetime.datetime.fromtimestamp(START + seconds, datetime.UTC):%Y-%m-%dT%H:%M:%SZ}"


def incident_csv(outages_by_name, length=365 * DAY):
    return "host,start,end\n" + "".join(
        f"{name},{date(begin)},{date(end) if end < length else ''}\n"
        for name, outages in outages_by_name.items() for begin, end in outages)


def series(name, states, metric="up", step=60):
    """`states` has a character for each step; a space is a missing sample."""
    return {"metric": {"__name__": metric, "instance": name},
            "values": [[START + i * step, state] for i, state in enumerate(states) if state != " "]}


def answer(*result):
    return json.dumps({"status": "success", "data": {"resultType": "matrix", "result": result}})


def pod(name, restarts, state=None):
    return {"kind": "Pod", "metadata": {"name": name}, "status": {
        "phase": "Running", "startTime": date(0),
        "containerStatuses": [{"restartCount": restarts, "state": state or {}}]}}


def simulate_outages(rng, mttf, draw_repair, length):
    outages, end = [], 0
    while (begin := end + rng.expovariate(1 / mttf)) < length:
        end = begin + draw_repair()
        outages.append((begin, end))
    return outages


class RecordTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "shop.yaml").write_text(SERVER)

    def nines(self, text, *arguments, code=0):
        done = subprocess.run([PROGRAM, *arguments], input=text, cwd=self.folder, text=True,
                              capture_output=True)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr if code else done.stdout

    def fit(self, text, *options):
        return self.nines(text, "fit", "-", *options)

    def refusal(self, text, *options):
        return self.nines(text, "fit", "-", *options, code=3)

    def outages(self, text, *options):
        """Returns the component, the minutes of start and end, and the remark of each."""
        rows = list(csv.reader(self.fit(text, "--outages=-", *options).splitlines()))[1:]
        return [(name, *[(datetime.datetime.fromisoformat(t).timestamp() - START) / 60
                         for t in times], remark) for name, *times, remark in rows]


class Incidents(RecordTest):
    def test_components_that_never_failed_count(self):
        text = incident_csv({"a": [(i * DAY, i * DAY + 60) for i in range(26)]})
        self.assertIn("mttf: 281d (196d..423d)", self.fit(text, "--components=20", *YEAR))
        self.assertIn("add --components N --until DATE", self.refusal(text, YEAR[0]))

    def test_korean_and_markdown_give_the_same_failure_mode(self):
        text = incident_csv({"a": [(0, 600), (300, 900), (DAY, DAY + 60)]})
        english, korean, markdown = (self.fit(text, "--components=2", *YEAR, option)
                                     for option in ("--language=en", "--language=ko", "--markdown"))
        self.assertIn("겹치는 기록: a", korean)
        for line in re.findall(r"(?:mttf|mttr|source): .*", english):
            self.assertIn(line, korean)
            self.assertIn(line, markdown)

    def test_no_failure_gives_the_rule_of_three(self):
        self.assertIn("mttf: 1220d\n", self.fit("host,start,end\n", "--components=10", *YEAR))

    def test_records_are_joined_clipped_and_censored(self):
        text = incident_csv({"a": [(-60, 60), (600, 1200), (900, 960)], "A": [(1200, 1260)],
                             "b": [(-900, -600), (3000, math.inf)]})
        self.assertEqual(self.outages(text, "--components=3", YEAR[0], f"--until={date(HOUR)}"),
                         [("a", 0, 1, "start not seen"), ("a", 10, 21, ""),
                          ("b", 50, 60, "end not seen")])
        self.assertIn("the records name 2", self.refusal(text, "--components=1", *YEAR))
        self.assertEqual(len(self.outages(text, "--components=1", "--only=b", *YEAR)), 1)
        self.assertIn("matches no record", self.refusal(text, "--components=1", "--only=c", *YEAR))

    def test_planned_work_and_unobserved_time_are_left_out(self):
        text = (f"Host;From;To;Kind\na;{date(60)};{date(120)};crash after planned reboot\n"
                f"a;{date(600)};{date(900)};planned\n;{date(DAY)};{date(66 * DAY)};not observed\n")
        self.assertIn("mttf: 300d", self.fit(text, "--components=1", *YEAR))

    def test_bad_rows_and_other_formats_are_refused(self):
        text = incident_csv({"a": [(0, 60), (600, 300), (900, 960)]})
        self.assertRegex(self.refusal(text, "--components=1", *YEAR), ":3:.*earlier than the start")
        self.assertIn("component,start,end", self.refusal('{"incidents": []}'))


class Readings(RecordTest):
    """Two outages, of 45 and 30 minutes, in lists that allow more than one reading."""
    BOTH = [("a", 1420, 1465, ""), ("b", 3000, 3030, "")]
    A, B = "2025-01-01 23:40", "2025-01-03 02:00"
    A_END, B_END = "2025-01-02 00:25", "2025-01-03 02:30"

    def table(self, extra_header, extra_a, extra_b):
        return (f"host,start,end,{extra_header}\na,{self.A},{self.A_END},{extra_a}\n"
                f"b,{self.B},{self.B_END},{extra_b}\n")

    def read(self, text, *options):
        return self.outages(text, "--components=4", *YEAR, *options)

    def warnings(self, text, *options):
        return subprocess.run([PROGRAM, "fit", "-", "--components=4", *YEAR, *options], input=text,
                              text=True, capture_output=True, check=True).stderr

    def test_a_start_and_a_duration_are_an_incident(self):
        text = f"host,start,duration_min\na,{self.A},45\nb,{self.B},30\n"
        self.assertEqual(self.read(text), self.BOTH)
        self.assertIn("mttf: 730d", self.fit(text, "--components=4", *YEAR))
        self.assertNotIn("time_to_failure", self.fit(text))
        self.assertIn("time_to_failure", self.fit(text, "--periods=lifetimes"))
        text = text.replace("_min", "")
        self.assertIn("--unit min", self.refusal(text, "--components=4", *YEAR))
        self.assertEqual(self.read(text, "--unit=min"), self.BOTH)

    def test_a_duration_is_better_than_whole_days(self):
        text = ("host,start,end,downtime_min\na,2025-01-01,2025-01-02,45\n"
                "a,2025-01-01,2025-01-01,30\n")
        self.assertEqual([end - begin for _, begin, end, _ in self.read(text)], [45, 30])

    def test_of_several_dates_the_user_names_those_of_the_outage(self):
        for header in ("Created,Resolved,Impact start,Impact end",
                       "planned start,planned end,actual start,actual end"):
            text = (f"host,{header}\na,{date(DAY)},{date(5 * DAY)},{self.A},{self.A_END}\n"
                    f"b,{date(6 * DAY)},{date(7 * DAY)},{self.B},{self.B_END}\n")
            self.assertIn("add --start-column and --end-column", self.refusal(text))
            start, end, actual_start, actual_end = header.split(",")
            actual = f"--start-column={actual_start}", f"--end-column={actual_end}"
            self.assertIn("an outage ends", self.refusal(text, actual[0]))
            self.assertEqual(self.read(text, *actual), self.BOTH)
            others = f"--start-column={start}", f"--end-column={end}"
            self.assertEqual(self.read(text, *others)[0], ("a", 1440, 7200, ""))
            self.assertEqual(self.warnings(text, *others), "")

    def test_a_duration_that_disagrees_is_named(self):
        self.assertEqual(self.warnings(self.table("downtime_min", 45, 30)), "")
        self.assertIn("--duration-column", self.warnings(self.table("downtime_min", 5, 30)))

    def test_only_failures_count(self):
        for header, other, failure in (("planned", "yes", "no"), ("unplanned", "no", "yes"),
                                       ("type", "Planned maintenance window", "Crash"),
                                       ("status", "Cancelled", "Closed"), ("false_alarm", 1, 0),
                                       ("resolution", "False positive", "Fixed")):
            text = self.table(header, other, failure)
            self.assertEqual(self.read(text), self.BOTH[1:], header)
            self.assertEqual(self.read(text, f"--where={header}=*"), self.BOTH, header)
        for header, cell in (("team", "Hardware Maintenance"), ("Maintenance contract", "yes"),
                             ("cause", "Scheduled backup filled disk"), ("claim", "cancelled")):
            self.assertEqual(self.read(self.table(header, cell, "no")), self.BOTH, header)

    def test_where_chooses_rows(self):
        text = self.table("env", "staging", "prod") + f"c,{date(9 * DAY)},,prod\n"
        self.assertIn("'env' (prod, staging)", self.warnings(text))
        self.assertEqual(self.read(text, "--where=env=PROD", "--where=host!=c"), self.BOTH[1:])
        self.assertEqual(self.read(text, "--where=host=a", "--where=host=b"), self.BOTH)
        self.assertIn("no column named", self.refusal(text, "--where=stage=prod"))
        self.assertIn("no condition", self.refusal(text, "--where=prod"))

    def test_a_cell_may_name_several_components(self):
        for cell, count in ('"web-7, web-8"', 2), ("db1 & db2", 2), ('"api, b"', 2), (
                "Backup & Restore", 1), ("DC1 web01", 1), ('"Frankfurt, DE"', 1):
            text = f"host,start,end\n{cell},{self.A},{self.A_END}\nb,{self.B},{self.B_END}"
            self.assertEqual(len(self.read(text)), count + 1, cell)

    def test_ticket_numbers_and_one_date_for_two_times(self):
        self.assertEqual(self.read("id,host,date,start,end\n#101,a,2025-01-01,23:40,00:25\n"
                                   "#102,b,2025-01-03,02:00,02:30\n"), self.BOTH)

    def test_dates_as_programs_write_them(self):
        for start in ("Wed, 01 Jan 2025 23:40:00 GMT", "Jan 1, 2025 @ 23:40:00.000",
                      "20250101234000", "20250101T234000Z", "01/Jan/2025:23:40:00 +0000",
                      "2025-01-02 09:40 AEST", "2025-01-02 05:10 IST", "2025-01-01 23h40"):
            self.assertEqual(self.read(f'host,start,end\na,"{start}",{self.A_END}'), self.BOTH[:1])

    def test_a_refusal_names_the_options_or_the_cell(self):
        text = f"host,Triggered,Cleared\na,{self.A},{self.A_END}\n"
        options = "--start-column Triggered --end-column Cleared"
        self.assertIn(options, self.refusal(text, "--components=4", *YEAR))
        self.assertEqual(self.read(text, *options.split()), self.BOTH[:1])
        self.assertRegex(self.refusal(f"host,start,end\na,{self.A} Mars,{self.A_END}\n",
                                      "--components=4", *YEAR), ":2:3: .*'2025-01-01 23:40 Mars'")

    def test_only_a_burst_draws_a_warning(self):
        rng = random.Random(2)
        warned = 0
        for _ in range(20):
            hosts = {f"h{i}": simulate_outages(rng, 100 * DAY, lambda: 2 * DAY, 365 * DAY)
                     for i in range(4)}
            warned += "at once" in self.warnings(incident_csv(hosts))
        self.assertLessEqual(warned, 1)
        burst = {name: [(DAY + i * HOUR, 2 * DAY)] for i, name in enumerate("abc")}
        self.assertIn("3 components were down at once", self.warnings(incident_csv(burst)))


class Pods(RecordTest):
    def restarted(self, name, node, seconds, reason="Error"):
        listed = pod(name, 1)
        container, = listed["status"]["containerStatuses"]
        container["lastState"] = {"terminated": {"reason": reason, "finishedAt": date(seconds)}}
        listed["status"]["containerStatuses"] *= 3
        del listed["kind"]
        return listed | {"spec": {"nodeName": node}}

    def test_a_reboot_is_one_common_cause_and_sidecars_restart_with_their_pod(self):
        text = json.dumps({"kind": "PodList", "metadata": {}, "items": [
            self.restarted("a", "n1", DAY), self.restarted("b", "n1", DAY + 9),
            self.restarted("c", "n2", DAY), self.restarted("d", "n2", 9 * DAY, "Unknown")]})
        self.assertRegex(self.fit(text, "--until=2025-01-31"),
                         "(?s), 1 restart.*mttf: 30d.*2 common failures")


class Samples(RecordTest):
    def test_series_that_differ_in_a_label_are_kept_apart(self):
        def labelled(states, **labels):
            one = series("lb", states, "haproxy_server_up")
            return one | {"metric": one["metric"] | labels}
        text = answer(labelled("101111", server="a"), labelled("111101", server="b"))
        self.assertEqual(self.outages(text), [("lb/a", 1, 2, ""), ("lb/b", 4, 5, "")])
        self.assertEqual(self.outages(text, "--component-label=server")[0][0], "a")
        self.assertEqual(self.outages(text, "--component-label=instance")[1][0], "lb")
        self.assertEqual(self.outages(text, "--where=server=b"), [("lb", 4, 5, "")])
        self.assertIn("has no label", self.refusal(text, "--component-label=pod"))
        upgraded = answer(labelled("1100", version="1"), labelled("    0011", version="2"))
        self.assertEqual(self.outages(upgraded), [("lb", 2, 6, "")])

    def test_gaps_are_neither_up_nor_down(self):
        text = answer(series("a", "0111100 0111    1110"), series("b", "1" * 20))
        self.assertEqual(self.outages(text), [("a", 0, 1, "start not seen"), ("a", 5, 9, ""),
                                              ("a", 19, 20, "end not seen")])
        self.assertIn("mttf: 15min", self.fit(text))

    def test_an_outage_across_two_files_counts_once(self):
        (self.folder / "early.json").write_text(answer(series("a", "1100")))
        for later in ("    0011", " 1000011"):
            self.assertEqual(self.outages(answer(series("a", later)), "early.json"),
                             [("a", 2, 6, "")])

    def test_an_outage_of_all_is_a_common_cause(self):
        text = answer(series("a", "1100011101"), series("b", "1110001111"))
        self.assertEqual([o[3] for o in self.outages(text)], ["common cause", "common cause", ""])
        self.assertRegex(self.fit(text), "(?s), 1 failure.*1 common failure")

    def test_the_probe_counts_and_not_its_exporter(self):
        both = [series("a", "10111"), series("a", "11101", "probe_success")]
        for order in (both, both[::-1]):
            self.assertEqual(self.outages(answer(*order)), [("a", 3, 4, "")])

    def test_wrong_answers_name_their_cause(self):
        self.assertIn("expected 0 or 1", self.refusal(answer(series("a", "123"))))
        self.assertIn("line 1", self.refusal(answer(series("a", "101"))[:-9]))
        self.assertIn("nothing was observed", self.refusal(answer()))


class Options(RecordTest):
    def sources(self, topology, fit):
        options = shlex.split(fit[fit.index("  --set"):].replace("\\\n", ""))
        return self.nines("", "sources", topology, "--list", *options)

    def test_restarts_give_a_measured_crash_rate_of_imported_pods(self):
        looping = pod("c", 900, {"waiting": {"reason": "CrashLoopBackOff"}})
        text = json.dumps({"kind": "List", "items": [pod("a", 4), pod("b", 0), looping]})
        self.assertIn("--until", self.refusal(text))
        (self.folder / "web.yaml").write_text(DEPLOYMENT)
        self.assertRegex(self.sources("web.yaml", self.fit(text, "--until=2025-01-31")),
                         r"(?s)\(1 measured\).*crash mttf +15d.*4 restarts")

    def test_other_keys_keep_their_source(self):
        fit = self.fit("host,start,end\n", "--components=1", *YEAR)
        self.assertIn("(1 measured), 1 guessed", self.sources("shop.yaml", fit))

    def test_a_fitted_distribution_replaces_a_mean(self):
        fit = self.fit(answer(series("a", "101001000100001")))
        self.assertIn("2 inputs: 2 with a source (2 measured)", self.sources("shop.yaml", fit))


class Coverage(RecordTest):
    def test_the_ranges_hold_the_true_means(self):
        count = 500 if IS_LONG else 40
        length, step, mttf, mttr = 30 * DAY, 600, 6 * DAY, 4 * HOUR
        rng = random.Random(1)
        repairs = (lambda: rng.expovariate(1 / mttr), lambda: mttr * rng.lognormvariate(-0.32, 0.8))
        hits = {}
        for i in range(count):
            hosts = {name: simulate_outages(rng, mttf, repairs[i % 2], length)
                     for name in "abcdefgh"}
            sampled = []
            for name, outages in hosts.items():
                down = {k for begin, end in outages
                        for k in range(math.ceil(begin / step), math.ceil(end / step))}
                sampled.append(
                    series(name, ["10"[k in down] for k in range(length // step)], step=step))
            for kind, text in ("CSV", incident_csv(hosts, length)), ("JSON", answer(*sampled)):
                fit = self.fit(text, "--components=8", YEAR[0], "--until=2025-01-31")
                ranges = re.findall(r"\(([\d.]+)(\w+)\.\.([\d.]+)(\w+)\)", fit)
                for true, (low, low_unit, high, high_unit) in zip((mttf, mttr), ranges):
                    holds = float(low) * UNITS[low_unit] <= true <= float(high) * UNITS[high_unit]
                    hits[kind, true] = hits.get((kind, true), 0) + holds
        print(f"of {count}: {hits}")
        self.assertEqual(len(hits), 4)
        for hit in hits.values():
            self.assertAlmostEqual(hit / count, 0.95, delta=0.0301 if IS_LONG else 0.11)


class Forecast(RecordTest):
    def run_with(self, outages, *options):
        return self.nines(incident_csv({"shop": outages}), "run", "shop.yaml", "--runs=64",
                          "--history=-", *YEAR, *options)

    def test_the_range_is_that_of_a_poisson_count(self):
        history = json.loads(self.run_with([(60, 120), (90, 180)], "--json"))["history"]
        self.assertEqual((history["outages"]["observed"], history["outages"]["low"]), (1, 0))
        self.assertIn(history["outages"]["high"], (9, 10))
        self.assertEqual(history["downtime_s"]["observed"], 120)

    def test_the_direction_is_named(self):
        self.assertRegex(self.run_with([(DAY, 9 * DAY)]), r"more\s+downtime")
        self.assertRegex(self.run_with([], "--set=types.server.failures.crash.mttf=9d"),
                         r"fewer\s+outages")

    def test_only_a_wrong_model_is_unlikely(self):
        count = 100 if IS_LONG else 20
        rng = random.Random(1)
        unlikely = [sum(json.loads(self.run_with(
            simulate_outages(rng, mttf, lambda: rng.expovariate(0.5 / HOUR), 365 * DAY),
            "--json"))["history"]["unlikely"] for _ in range(count))
            for mttf in (91 * DAY, 91 * DAY / 5)]
        print(f"unlikely, of {count}: {unlikely}")
        self.assertLessEqual(unlikely[0], 0.1 * count)
        self.assertGreaterEqual(unlikely[1], 0.9 * count)


if __name__ == "__main__":
    unittest.main()
