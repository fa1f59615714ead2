"""Changes a topology as people do, for better or worse: another value, a key more or less, a slip of a finger."""
import collections
import functools
import pathlib
import re
from typing import NamedTuple

from grammar import Luck

GENERATED = pathlib.Path(__file__).resolve().parent / "generated.yaml"
KEY = re.compile(r'(?:(?<=[{ ])|^)("[^"\n]*"|[\w.*\[\]-]+): ?', re.MULTILINE)
ODD = ["0", "1", "2", "7", "-1", "0s", "1s", "400d", "0 %", "100 %", "150 %", "1.5", "1e+2", "true", "false", "none", "never",
       "~", "[]", "{}", "all", "users", "*", "4 apples", "0/s", "9 EUR", "1,5h", "1h 30min"]
SLIPS = ["", "", "", " ", ",", ":", "{", "}", "[", "]", "(", ")", '"', "'", "\t", "-", "#", "*", "=", ";", ".", "s", "\n", "ä"]


class Pair(NamedTuple):
    key: str
    begin: int
    value: int  # where that begins
    end: int
    in_braces: bool


def pairs(text: str) -> list[Pair]:
    """Every `key: value` of which the value stands behind the key."""
    found = []
    for key in KEY.finditer(text):
        line = text[text.rfind("\n", 0, key.start()) + 1:key.start()]
        in_braces, depth, end = line.count("{") > line.count("}"), 0, key.end()
        while end < len(text) and (depth > 0 or text[end] not in (",}\n" if in_braces else "#\n")):
            depth += (text[end] in "{[") - (text[end] in "}]")
            end += 1
        if "#" not in line and end > key.end():
            found.append(Pair(key[1], key.start(), key.end(), end, in_braces))
    return found


@functools.cache
def known() -> tuple[dict[str, list[str]], dict[str, list[str]]]:
    """For each key of the generated topologies: its values, and the pairs that stand beside it."""
    values, beside = collections.defaultdict(set), collections.defaultdict(set)
    for text in GENERATED.read_text(encoding="utf-8").split("--- # "):
        behind: dict[int, Pair] = {}
        for pair in pairs(text):
            values[pair.key].add(text[pair.value:pair.end])
            if before := behind.get(pair.begin - (2 if pair.in_braces else 1)):
                beside[before.key].add(text[pair.begin:pair.end])
                beside[pair.key].add(text[before.begin:before.end])
            behind[pair.end] = pair
    return {key: sorted(each) for key, each in values.items()}, {key: sorted(each) for key, each in beside.items()}


def changed(text: str, luck: Luck) -> str:
    values, beside = known()
    there = pairs(text)
    way = luck.between(0, 11) if there else 0
    if way == 0:
        at = luck.between(0, len(text))
        return text[:at] + luck.one_of(SLIPS) + text[at + luck.between(0, 1):]
    # Each key as often as any other, and not each of its places.
    key = luck.one_of(sorted({pair.key for pair in there}))
    pair = luck.one_of([pair for pair in there if pair.key == key])
    value = text[pair.value:pair.end]
    if way <= 2:
        return text[:pair.begin] + text[pair.end:].removeprefix(", ")
    if way <= 5 and key in beside:
        apart = ", " if pair.in_braces else "\n" + " " * (pair.begin - text.rfind("\n", 0, pair.begin) - 1)
        return text[:pair.begin] + luck.one_of(beside[key]) + apart + text[pair.begin:]
    if way <= 7 and (numbers := list(re.finditer(r"\d+", value))):
        number = luck.one_of(numbers)
        other = luck.one_of([0, 1, int(number[0]) - 1, int(number[0]) + 1, int(number[0]) * 3])
        value = f"{value[:number.start()]}{other}{value[number.end():]}"
    elif way == 8 and (names := list(re.finditer(r"[a-z][\w-]*", value))):
        name = luck.one_of(names)
        value = value[:name.start()] + luck.one_of(there).key.strip('"') + value[name.end():]
    else:
        value = luck.one_of(ODD if way == 9 else values.get(key, ODD))
    return text[:pair.value] + value + text[pair.end:]
