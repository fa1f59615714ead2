"""Monte Carlo simulator for high-availability systems.

`load` returns a `Topology` to change, simulate and solve. A `Study` evaluates many designs, and a
`Store` holds its results. `compare`, `plan`, `review`, `import_config` and `fit` do what the
commands do. All figures equal those of the command line.

A quantity is a text with a unit, such as "4h" or "5 %", or a plain number in SI units.
"""
from ._commands import Report, compare, fit, import_config, plan, review
from ._core import Estimate, Results, Topology, load, read
from ._core import version as _version
from ._progress import Interrupted
from ._studies import Store, Study

__version__: str = _version
__all__ = ["Estimate", "Interrupted", "Report", "Results", "Store", "Study", "Topology", "compare",
           "fit", "import_config", "load", "plan", "read", "review"]

# Pickles and help() then name the package, and not the file that defines a class.
for _type in (Estimate, Interrupted, Report, Results, Store, Study, Topology):
    _type.__module__ = __name__
