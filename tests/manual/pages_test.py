#!/usr/bin/env python3
"""Checks the manual's links, and that it stays short."""
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGES = [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")]
GENERATED = re.compile(r"language(?!-selections).*|parts|data-stores|ideal-defaults")


def prose(page):
    return re.sub(r"^```.*?^```", "", page.read_text(encoding="utf-8"), flags=re.M | re.S)


def links(page):
    for path, anchor in re.findall(r"\]\((?!\w+:)([^)#\s]*)#?([^)\s]*)\)", prose(page)):
        yield (page.parent / path).resolve() if path else page, anchor


def anchors(page):
    return [re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-")
            for heading in re.findall(r"^#+ (.*)", prose(page), re.M)]


class Manual(unittest.TestCase):
    maxDiff = None

    def test_every_link_has_a_target(self):
        broken = [f"{page.name}: {target.name}#{anchor}"
                  for page in PAGES for target, anchor in links(page)
                  if not target.exists() or (anchor and anchor not in anchors(target))]
        self.assertEqual(broken, [])

    def test_every_page_is_linked_from_another(self):
        linked = {target for page in PAGES for target, _ in links(page) if target != page}
        self.assertEqual(set(PAGES) - linked - {ROOT / "README.md"}, set())

    def test_at_most_75_written_pages_have_at_most_45000_words(self):
        counts = [len(page.read_text(encoding="utf-8").split())
                  for page in PAGES if not GENERATED.fullmatch(page.stem)]
        print(f"{sum(counts)} words in {len(counts)} pages")
        self.assertLessEqual(len(counts), 75)
        self.assertLessEqual(sum(counts), 45_000)


if __name__ == "__main__":
    unittest.main()
