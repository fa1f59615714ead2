"""Makes texts at random from a grammar. A rule is its name and its alternatives; one that begins with a
number is taken so many times as often, and indented lines continue it:

    = server
    3| server web-<server#> 10.0.0.<1..9> <option*>
    | server spare <backup|disabled>

    <name>       an alternative of that rule    <name=>      the same alternative everywhere in one text
    <name?>      that or nothing                <name#>      1, 2, 3: how often this was asked
    <name*>      up to three of them            <name*2..8>  so many of them
    <a|b|>       one of the words               <1..9>       a whole number

An alternative ends without a new line; "\\n" is one. Lines that begin with "#" are comments.
A line "+ shop.rules" stands for that file; of two rules with one name the later one counts.
"""
import collections
import pathlib
import random
import re
from collections.abc import Sequence
from typing import TypeVar

Rules = dict[str, list[str]]
T = TypeVar("T")
# The first that has no other inside it.
CHOICE = re.compile(r"<(?:(?P<low>\d+)\.\.(?P<high>\d+)|(?P<name>[a-z][a-z0-9-]*)(?P<how>[=?#]|\*(?:\d+\.\.\d+)?)?"
                    r"|(?P<words>[^<>\n]*\|[^<>\n]*))>")


class Luck:
    """Of Python's generator only `random()` gives the same numbers in every version."""

    def __init__(self, seed: str) -> None:
        self.random = random.Random(seed).random

    def between(self, low: int, high: int) -> int:
        return low + int(self.random() * (high - low + 1))

    def one_of(self, things: Sequence[T]) -> T:
        return things[self.between(0, len(things) - 1)]


def rules_of(text: str) -> Rules:
    rules: Rules = {}
    text = re.sub(r"^(#.*)?\n", "", text, flags=re.MULTILINE)
    for rule in re.split(r"^= ", text, flags=re.MULTILINE)[1:]:
        name, rest = rule.split("\n", 1)
        rules[name] = [words.replace("\n  ", "\n").replace("\\n", "\n")
                       for times, words in re.findall(r"^(\d*)\| ?(.*(?:\n  .*)*)", rest, re.MULTILINE)
                       for _ in range(int(times or 1))]
    return rules


def rules_in(path: pathlib.Path) -> Rules:
    def included(line: re.Match[str]) -> str:
        return (path.parent / line[1]).read_text(encoding="utf-8")

    return rules_of(re.sub(r"^\+ (\S+)\n", included, path.read_text(encoding="utf-8"), flags=re.MULTILINE))


def text_of(rules: Rules, start: str, luck: Luck) -> str:
    same: dict[str, str] = {}
    counted: collections.Counter[str] = collections.Counter()

    def chosen(found: re.Match[str]) -> str:
        name, how = found["name"], found["how"] or ""
        if found["low"]:
            return str(luck.between(int(found["low"]), int(found["high"])))
        if name is None:
            return luck.one_of(found["words"].split("|"))
        if how == "#":
            counted[name] += 1
            return str(counted[name])
        if how == "=":
            if name not in same:
                same[name] = written(luck.one_of(rules[name]))
            return same[name]
        low, high = {"": (1, 1), "?": (0, 1), "*": (0, 3)}.get(how) or map(int, how[1:].split(".."))
        return "".join(written(luck.one_of(rules[name])) for _ in range(luck.between(low, high)))

    def written(text: str) -> str:
        while found := CHOICE.search(text):
            text = text[:found.start()] + chosen(found) + text[found.end():]
        return text

    return written(luck.one_of(rules[start]))
