"""Explains why an output no longer matches its recorded digest.

The outputs are too large for the repository (about 70 MB), so it holds only their digests. Every
output that matches is cached on this machine, and a later mismatch is shown as a diff against it.
"""
import difflib
import gzip
import os
import pathlib
import re
import tempfile

MAX_LINES = 60  # of an input, a diff or an output


def entry(case, digest):
    cache = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")
    return cache / "nines" / "snapshots" / re.sub(r"[^\w-]+", "_", case) / f"{digest}.gz"


def save(case, digest, output):
    """Caches the output that has the recorded digest, in place of the case's older ones."""
    path = entry(case, digest)
    if path.exists():
        return
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        for older in path.parent.glob("*.gz"):
            older.unlink(missing_ok=True)
        with tempfile.NamedTemporaryFile(dir=path.parent, delete=False) as file:
            file.write(gzip.compress(output.encode(), compresslevel=1))
        os.replace(file.name, path)
    except OSError:
        pass  # a read-only or full cache only costs the diff


def excerpt(title, lines):
    more = [f"… {len(lines) - MAX_LINES} more lines"] if len(lines) > MAX_LINES else []
    return [f"---- {title}", *lines[:MAX_LINES], *more]


def explain(case, digest, inputs, output):
    """Returns the inputs of a case (texts by title), and the diff from its recorded output."""
    lines = [f"==== {case}: the output differs from the snapshot"]
    for title, text in inputs.items():
        lines += excerpt(title, text.splitlines())
    path = entry(case, digest)
    if path.exists():
        expected = gzip.decompress(path.read_bytes()).decode()
        diff = difflib.unified_diff(expected.splitlines(), output.splitlines(), lineterm="", n=2)
        lines += excerpt("diff (- recorded, + now)", list(diff)[2:])
    else:
        lines += excerpt("output now", output.splitlines())
        lines.append("---- no diff, because this case has not passed on this machine yet; "
                     "run it once with an unchanged build, or use --against")
    return "\n".join(lines)
