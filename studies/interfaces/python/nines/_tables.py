"""Converts between Python's tables and topologies, and the files and JSON of the program."""
from __future__ import annotations

import csv
import importlib
import io
import math
import os
from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta
from pathlib import Path
from typing import Any, Union

from ._core import Topology, si_value

FilePath = Union[str, "os.PathLike[str]"]
Row = dict[str, Any]


def topology_files(topology: Topology, folder: Path, name: str) -> dict[Path, bytes]:
    """Returns the topology and then its data files, by their paths below `folder`."""
    files = {Path(name): content for name, content in topology._data_files.items()
             if not Path(name).is_absolute()}
    # A data file may lie above its topology, but must stay below `folder`.
    depth = max((file.parts.count("..") for file in files), default=0)
    path = folder.joinpath(*["topology"] * depth, name + ".yaml")
    return {path: topology.text.encode(),
            **{Path(os.path.normpath(path.parent / file)): data for file, data in files.items()}}


def to_columns(table: Any, names: Sequence[str] | None = None) -> dict[str, list[Any]]:
    """Copies a data frame, a dict of columns, a list of dicts, or rows.

    `names` name the columns of rows, and select those of a table that has names of its own.
    """
    if hasattr(table, "to_frame"):  # a pandas.Series
        table = table.to_frame()
    if hasattr(table, "items"):
        pairs = [(name, _to_cells(name, cells)) for name, cells in table.items()]
    else:
        rows = [row if _is_collection(row) else [row] for row in table]
        if len(set(map(len, rows))) != 1:
            raise ValueError("expected rows of equal lengths")
        keys = rows[0] if isinstance(rows[0], Mapping) else range(len(rows[0]))
        pairs = [(key, [row[key] for row in rows]) for key in keys]
    if [name for name, _ in pairs] == list(range(len(pairs))):
        if names is None or len(names) != len(pairs):
            raise ValueError(f"pass a name for each of the {len(pairs)} columns: columns=[...]")
        pairs = [(name, cells) for name, (_, cells) in zip(names, pairs)]
    columns = {str(name): cells for name, cells in pairs}
    if len(columns) != len(pairs) or len(set(map(len, columns.values()))) != 1:
        raise ValueError("expected columns with distinct names and equal lengths")
    if names is not None and not set(names) <= set(columns):
        raise ValueError(f"`columns` must be among those of the table: {', '.join(columns)}")
    return columns if names is None else {name: columns[name] for name in names}


def _is_collection(value: Any) -> bool:
    return hasattr(value, "__iter__") and not isinstance(value, (str, bytes))


def _to_cells(name: Any, cells: Any) -> list[Any]:
    if not _is_collection(cells):
        raise ValueError(f"column {name!r} is {cells!r}; expected a value for each row")
    return list(cells.values() if isinstance(cells, Mapping) else cells)


def to_csv(columns: Mapping[str, Sequence[Any]], missing: str) -> bytes:
    def text_of(cell: Any) -> str:
        if not isinstance(cell, str) and str(cell) in ("None", "nan", "<NA>", "NaT"):
            return missing
        if type(cell).__name__ == "timedelta64":  # NumPy's, without importing it
            cell = cell.astype("timedelta64[us]").item()
        return f"{cell.total_seconds()!r}s" if isinstance(cell, timedelta) else str(cell)

    text = io.StringIO(newline="")
    writer = csv.writer(text, quoting=csv.QUOTE_ALL)
    writer.writerow(columns)
    writer.writerows(map(text_of, row) for row in zip(*columns.values()))
    return text.getvalue().encode()


def to_frame(rows: Sequence[Row], index: Any = None) -> Any:
    """Returns a pandas.DataFrame or, without pandas, a dict of columns. NaN fills the gaps."""
    names = dict.fromkeys(name for row in rows for name in row)
    columns = {name: [row.get(name, math.nan) for row in rows] for name in names}
    try:
        return importlib.import_module("pandas").DataFrame(columns, index=index)
    except ImportError:
        return columns


def interval_of(figure: Row) -> dict[str, float]:
    """JSON has null in place of infinity."""
    lowest = math.inf if figure["value"] is None else -math.inf
    return {key: unbounded if figure[key] is None else figure[key]
            for key, unbounded in (("value", math.inf), ("low", lowest), ("high", math.inf))}


def level_cells(design: Row) -> Row:
    cells = {}
    for name, label in design["levels"].items():
        cells[name] = label
        if label is not None and si_value(label) is not None:
            cells[name + " (SI)"] = si_value(label)
    return cells


def result_cells(design: Row) -> Row:
    """Returns a design of an exported study as one row, without the causes of its figures."""
    figures = design["estimates"]
    is_unchecked = design.get("assumptions_not_checked", False)
    cells = {"finished": design["complete"], "runs": design["runs"],
             "problem": design.get("problem", ""),
             "warnings": "; ".join(f["measure"] for f in figures
                                   if f["measure"].startswith("seldom_seen")),
             "assumed": "; ".join(a["text"] for a in design.get("assumptions", [])
                                  if is_unchecked or a["matters_for"])}
    if "simulator" in design:
        cells["simulator"] = design["simulator"]
    for objective, verdict in design.get("verdicts", {}).items():
        cells["verdict." + objective] = verdict
    for figure in figures:
        if ":" not in figure["measure"] and figure["measure"] != "seldom_seen":
            name = f"{figure['subject'] or 'topology'}.{figure['measure']}"
            cells[name], cells[name + ".low"], cells[name + ".high"] = interval_of(figure).values()
    return cells


def figure_rows(designs: Iterable[Row], key: str) -> list[Row]:
    """Returns a row for each estimate and difference of each design, which `key` identifies."""
    return [{"design": design[key], "subject": figure[subject] or "topology",
             "measure": prefix + figure["measure"], **interval_of(figure)}
            for design in designs
            for part, subject, prefix in (("estimates", "subject", ""),
                                          ("differences", "service", "difference:"))
            for figure in design[part]]
