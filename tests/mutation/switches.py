"""Puts many mistakes into one copy of the sources, each behind a switch: the body of a function becomes

    { if (::mutants::is_enabled(17)) {the body with mistake 17} else {the body as it is} }
"""
import bisect
import re
from collections.abc import Iterable

# What has no braces of its own: comments, strings, characters (but no 10'000), lines of the preprocessor.
PASSED = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)\'(?:\\.|[^\'\\\n])+\'|^#(?:\\\n|[^\n])*',
                    re.DOTALL | re.MULTILINE)
# The end of what stands before the body of a function, or of a lambda.
BODY = re.compile(r"(\)|\]|\b(const|noexcept|override|final|mutable)|\)[^()]*->[^(){}=;]*|[\w\])}]\}) $")

Body = tuple[int, int]  # its braces


def bodies(text: str) -> list[Body]:
    """Of all functions, without those inside them and without those that a compiler may run."""
    text = PASSED.sub(lambda found: re.sub(r"[^\n]", "_", found[0]), text)
    found: list[Body] = []
    open_at: list[int] = []
    inside = -1  # how deep the function is that we are in
    head = 0
    for brace in re.finditer(r"[{};]", text):
        at = brace.start()
        if brace[0] == "{":
            before = text[head:at]
            if inside < 0 and BODY.search(before.rstrip() + " ") and text[at - 1] == " " and not re.search(
                    r"\b(constexpr|consteval|namespace)\b", before):
                inside = len(open_at)
            open_at.append(at)
            if text[at - 1] == " ":
                head = at + 1
        elif brace[0] == "}":
            opened = open_at.pop()
            if len(open_at) == inside:
                inside = -1
                found.append((opened, at))
            if text[opened - 1] == " ":
                head = at + 1
        else:
            head = at + 1
    return sorted(found)


def switched(text: str, wrong: Iterable[tuple[int, str]]) -> tuple[str, list[set[int]]]:
    """A file that can make each of some mistakes, given as whole files; and the mistakes of each function."""
    there = bodies(text)
    starts = [start for start, _ in there]
    variants: dict[Body, dict[int, str]] = {}
    for number, other in wrong:
        same = next((i for i, (a, b) in enumerate(zip(text, other)) if a != b), min(len(text), len(other)))
        most = min(len(text), len(other)) - same
        same_end = next((i for i in range(most) if text[-1 - i] != other[-1 - i]), most)
        body = there[max(0, bisect.bisect_left(starts, same) - 1)] if there else (0, 0)
        if not body[0] < same or len(text) - same_end > body[1]:
            continue
        new = other[body[0]:body[1] + 1 + len(other) - len(text)]
        variants.setdefault(body, {})[number] = f"if (::mutants::is_enabled({number})) {new} else "
    for start, end in sorted(variants, reverse=True):
        text = f"{text[:start]}{{ {''.join(variants[start, end].values())}{text[start:end + 1]} }}{text[end + 1:]}"
    return text, [set(numbers) for numbers in variants.values()]
