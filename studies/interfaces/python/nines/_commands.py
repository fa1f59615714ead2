"""The commands compare, plan, review, import and fit.

Each takes the command's options as keywords: `seed=2` for `--seed 2`, `no_rare_events=True` for
a flag, and a list or a dict for an option that may be repeated.
"""
from __future__ import annotations

import html
import json
import os
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from . import _program, _tables
from ._core import Topology, read, write_job_files
from ._progress import raise_interrupted
from ._studies import Study
from ._tables import FilePath


class Report(dict[str, Any]):
    """What a command prints with `--json`."""

    exit_code = 0
    """1 if a check failed or a plan found no design, 4 at the time limit."""
    chosen: Topology | None = None
    """The design that a plan chose."""

    def table(self) -> Any:
        """Returns a row for each estimate and difference of a comparison."""
        return _tables.to_frame(_tables.figure_rows(self["designs"], "name"))

    def _repr_html_(self) -> str:
        return _to_html(self)


def _to_html(value: Any) -> str:
    """Returns nested tables, which are folded below the top level."""
    if not isinstance(value, (dict, list)):
        return html.escape(str(value))
    rows = []
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        cell = _to_html(item)
        if isinstance(item, (dict, list)):
            cell = f"<details><summary>{len(item)} entries</summary>{cell}</details>"
        rows.append(f"<tr><th>{html.escape(str(key))}</th><td>{cell}</td></tr>")
    return f"<table>{''.join(rows)}</table>"


def _to_path(source: Any, folder: Path, taken_names: list[str]) -> str:
    """Returns the path or bundled name of an input, after writing it to `folder` if necessary."""
    if isinstance(source, (str, os.PathLike)):
        return os.fspath(source)
    if isinstance(source, Study):
        return source.write(folder)
    if isinstance(source, Topology):
        taken_names.append(source.name)
        count = taken_names.count(source.name)
        name = source.name if count == 1 else f"{source.name}-{count}"
        files = _tables.topology_files(source, folder, name)
    else:
        files = {folder / "table.csv": _tables.to_csv(_tables.to_columns(source), missing="")}
    write_job_files(files, False)
    return str(next(iter(files)))


def _report(command: str, sources: Sequence[Any], options: Mapping[str, Any],
            launcher: Sequence[str] = ()) -> Report:
    with tempfile.TemporaryDirectory(prefix="nines-") as folder:
        names: list[str] = []
        paths = [_to_path(source, Path(folder, str(i)), names) for i, source in enumerate(sources)]
        chosen = Path(options.get("output") or Path(folder, "chosen.yaml"))
        flags = _program.to_flags(
            {"quiet": True, **options, "output": chosen} if command == "plan" else options)
        outcome = _program.run([command, "--json", *flags, "--", *paths], launcher)
        text = outcome.output
        for path in [*paths, str(chosen)]:
            if path.startswith(folder):  # it is about to be deleted
                text = text.replace(os.path.dirname(path) + os.sep, "")
        report = Report(json.loads(text or "{}"))
        report.exit_code = outcome.exit_code
        if report.get("design_file") and chosen.exists():  # else it is left from an earlier plan
            report.chosen = read(chosen.read_text(encoding="utf-8"), "chosen")
    if outcome.was_interrupted:
        raise_interrupted(report or None)
    return report


def compare(*topologies: Topology | FilePath, **options: Any) -> Report:
    """Compares topologies or configurations with the first, like `nines compare`."""
    return _report("compare", topologies, options)


def plan(*sources: Study | Topology | FilePath, launcher: Sequence[str] = (),
         **options: Any) -> Report:
    """Finds the cheapest design that meets the objectives, like `nines plan`."""
    return _report("plan", sources, options, launcher)


def review(*sources: Topology | FilePath, **options: Any) -> Report:
    """Ranks the changes that would save failed requests, like `nines review`."""
    return _report("review", sources, options)


def fit(*records: Any, **options: Any) -> Report:
    """Fits distributions to lifetimes or incidents, in files or data frames, like `nines fit`."""
    if not any(isinstance(record, (str, os.PathLike)) for record in records):
        options.setdefault("decimal", ".")
    return _report("fit", records, options)


def import_config(*paths: FilePath, **options: Any) -> Topology:
    """Returns the topology of configuration files or folders, like `nines import`."""
    files = [os.fspath(path) for path in paths]
    outcome = _program.run(["import", *_program.to_flags(options), "--", *files])
    if outcome.was_interrupted:
        raise_interrupted(None, "the import was stopped")
    text = outcome.output or Path(options["output"]).read_text(encoding="utf-8")
    return read(text, Path(paths[0]).resolve().stem)
