#!/usr/bin/env python3
"""Tests the figures that the bundled lessons spell out against the designs that they simulate.

Usage: figures_test.py NINES
"""

import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[4]
NINES = sys.argv.pop(1)
UNITS = {"ms": "ms", "second": "s", "minute": "min", "hour": "h", "day": "d", "year": "y",
         "%": " %", "EUR": " EUR"}
FIGURE = re.compile(rf"(?<![\w.-])(\d+(?:[.,]\d+)*)(?:\s({'|'.join(UNITS)}))?")
FORMULA = re.compile(r"([\d(][\d .×/+−()²³]*) = \*\*\{availability\}")
OPERATORS = str.maketrans({"×": "*", "−": "-", "²": "**2", "³": "**3"})
# By lesson and figure: the input from which the figure follows, if it is not written there.
SOURCES = {
    ("8-canary", "10"): "web-[1..10]",
    ("12-arithmetic", "1 %"): "99 %",
    ("12-arithmetic", "0.01 %"): "99.99 %",
}


def design_path(lesson_path, name):
    beside = lesson_path.parent / f"{name}.yaml"
    return beside if beside.exists() else ROOT / "topologies/library" / f"{name}.yaml"


def steps_with_designs(lesson_path):
    for step in yaml.safe_load(lesson_path.read_text())["steps"]:
        if "topology" in step:
            design = design_path(lesson_path, step["topology"])
        yield step, design


def prose_of(step):
    """Leaves out the answers to a question, most of which are wrong on purpose."""
    choices = step.get("design", {}).get("choices", [])
    texts = [step.get(key, "") for key in ("text", "question", "explanation")]
    texts += [*step.get("hints", []), *(choice["text"] for choice in choices)]
    return " ".join(" ".join(texts).split())


def inputs_of(step):
    choices = step.get("design", {}).get("choices", [])
    goals = {key: value for key, value in step.get("design", {}).items() if key != "choices"}
    return str([step.get("at"), step.get("apart"), goals, *(c["set"] for c in choices)])


def lessons(language):
    return sorted((ROOT / "studies/lessons" / language).glob("*.yaml"))


class LessonFigures(unittest.TestCase):
    def test_each_figure_is_an_input_of_the_simulation_or_follows_from_some(self):
        unexplained = []
        for path in lessons("en"):
            inputs = ""
            for step, design in steps_with_designs(path):
                inputs += re.sub("#.*", "", design.read_text()) + inputs_of(step)
                for match in FIGURE.finditer(FORMULA.sub("", prose_of(step))):
                    figure = match[1].replace(",", "") + UNITS.get(match[2], "")
                    source = SOURCES.get((path.stem, figure), figure)
                    if not re.search(rf"(?<![\w.-]){re.escape(source)}(?![\w.])", inputs):
                        unexplained.append((path.stem, figure))
        self.assertEqual(unexplained, [])

    def test_each_formula_gives_the_exact_availability(self):
        formula_count = 0
        for path in lessons("en"):
            for step, design in steps_with_designs(path):
                for formula in FORMULA.findall(prose_of(step)):
                    value = eval(formula.translate(OPERATORS))
                    output = subprocess.check_output([NINES, "solve", design, "--json"])
                    (service,) = json.loads(output)["services"].values()
                    exact = 1 - service["unavailability"]["value"]
                    self.assertAlmostEqual(value, exact, 9, formula)
                    formula_count += 1
        self.assertGreaterEqual(formula_count, 5)

    def test_korean_has_no_other_figures(self):
        def numbers(path):
            prose = " ".join(prose_of(step) for step, _ in steps_with_designs(path))
            # Korean writes "a year" and "two servers" with digits.
            return set(re.findall(r"(?<![a-z.-])\d+(?:[.,]\d+)*", prose)) - {"1", "2", "3"}

        for english, korean in zip(lessons("en"), lessons("ko"), strict=True):
            self.assertEqual(numbers(korean), numbers(english), korean.name)


if __name__ == "__main__":
    unittest.main()
