"""Keeps the figures of an output apart from its wording, so that a rewording hides no figure."""
import hashlib
import re

# A number that is no part of a name, with its sign and unit. Exit codes are printed as numbers.
FIGURE = re.compile(r"(?<![\w.-])[-−+<>]?\d+(?:[.,]\d+)*(?:e[-+]?\d+)?"
                    r"(?: ?(?:%|(?:[µmn]?s|min|h|d|y|[kMGT]i?B?|[mb]illion)\b|[초분일년]|시간))?"
                    r"|\b(?:[Tt]rue|[Ff]alse|null|None)\b")
COLOUR = re.compile(r"\x1b\[[\d;]*m")


def figures_of(text):
    return FIGURE.findall(" ".join(COLOUR.sub("", text).split()))


def digest(text):
    """Returns "FIGURES.WHOLE": a hash of the figures in their order, and one of the whole text."""
    return ".".join(hashlib.sha256(part.encode()).hexdigest()[:5]
                    for part in ("|".join(figures_of(text)), text))


def have_same_figures(digest_a, digest_b):
    return digest_a.split(".")[0] == digest_b.split(".")[0]


def add_record_options(parser):
    parser.add_argument("--record", action="store_const", const="wording",
                        help="record new cases and changed wording")
    parser.add_argument("--record-figures", action="store_const", const="figures", dest="record",
                        help="also record changed figures and exit codes")


def add_part_option(parser):
    parser.add_argument("--part", choices=["sample", "rest"],
                        help="compare only the quick tests' sample, or only the other cases")


def part_of(cases, part):
    """Returns every seventh case for "sample", the others for "rest", and all for None."""
    return [case for number, case in enumerate(cases)
            if part is None or (number % 7 == 0) == (part == "sample")]


def may_record(record, old, new):
    """Takes digests by case. Prints the cases whose figures keep `--record` from writing."""
    if not record:
        return False
    changed = [case for case in new if case in old and not have_same_figures(old[case], new[case])]
    if changed and record != "figures":
        print(f"figures or exit codes changed in {len(changed)} cases:", *changed[:40], sep="\n  ")
        print("explain them in the commit, and use --record-figures")
        return False
    return True
