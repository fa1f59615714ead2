"""Prints the licences of the libraries in a release. Run it with the toolchain's Python."""
import json
import sys
from pathlib import Path

PREFIX = Path(sys.prefix)
PUBLIC_DOMAIN = "blessing"  # the SPDX name of SQLite's dedication, which has no licence file
LICENSED_IN = {"libfreetype6": "freetype"}  # the licence files are in another package


def linked_packages() -> list[str]:
    text = Path(__file__).with_name("release_packages.txt").read_text()
    lines = text[text.index("# [linked]"):text.index("# [gui]")].splitlines()
    return [line.split("=")[0] for line in lines if not line.startswith("#")]


def packages_with(files: set[Path]) -> list[str]:
    """Returns the packages that installed these files of the toolchain."""
    records = [json.loads(path.read_text()) for path in (PREFIX / "conda-meta").glob("*.json")]
    return [LICENSED_IN.get(record["name"], record["name"]) for record in records
            if any(PREFIX.resolve() / path in files for path in record["files"])]


def notice(name: str) -> str:
    [record_file] = (PREFIX / "conda-meta").glob(f"{name}-[0-9]*.json")
    record = json.loads(record_file.read_text())
    info = Path(record["link"]["source"]) / "info"
    files = sorted(path for path in (info / "licenses").rglob("*") if path.is_file())
    files += [PREFIX / path for path in record["files"] if path.startswith("share/licenses/")]
    if not files and record["license"] != PUBLIC_DOMAIN:
        sys.exit(f"{name}: no licence file in {info}; remove {PREFIX} and try again")
    home = json.loads((info / "about.json").read_text())["home"]
    heading = f"==== {name} {record['version']} ({record['license']})\nSource code: {home}\n"
    return "\n".join([heading, *(path.read_text(encoding="utf-8") for path in files)])


if __name__ == "__main__":
    print("The archive and the wheel of nines contain these libraries.\n")
    print("\n".join(map(notice, linked_packages())))
