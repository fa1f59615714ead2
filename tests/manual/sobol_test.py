#!/usr/bin/env python3
"""Runs the page on Sobol indices, and checks them against a formula: sobol_test.py BUILD [WHEEL]

Installs SALib from conda-forge. With a wheel, it uses that instead of the build's package.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

PAGE = (pathlib.Path(__file__).parents[2] / "docs/guides/sobol.md").read_text(encoding="utf-8")
CHECKS = """
def unavailability(rows):
    web, db = (rows[:, 2] / (rows[:, i] * 8760 + rows[:, 2]) for i in (0, 1))
    return 1 - (1 - web**2) * (1 - 3 * db**2 + 2 * db**3)

many = sample(problem, 2**15, calc_second_order=False, seed=2)
exact = analyze(problem, unavailability(many), calc_second_order=False, seed=2)
error = max(abs(indices[key] - exact[key]).max() for key in ("S1", "ST"))
print(f"formula {exact['S1']} {exact['ST']}; largest difference {error:.3f}; {nines.__file__}")
assert error < 0.05
assert on_cluster.equals(results)
solved = nines.Study("web-and-db.yaml", samples, columns=list(factors), factors=factors,
                     method="solve")
assert abs(solved.run()["shop.unavailability"] / unavailability(samples) - 1).max() < 1e-6
"""


def blocks(language):
    return "".join(re.findall(rf"^```{language}\n(.*?)^```", PAGE, flags=re.M | re.S))


def main():
    package = pathlib.Path(sys.argv[1], "studies/python").resolve()
    wheel = pathlib.Path(sys.argv[2]).resolve() if sys.argv[2:] else None
    core = wheel or next(package.glob("nines/_core.*.so"))
    minor = re.search(r"cp(?:ython-)?3(\d+)", core.name)[1]
    conda = next(filter(shutil.which, ["micromamba", "mamba", "conda"]))
    variables = dict(os.environ, OMPI_ALLOW_RUN_AS_ROOT="1", OMPI_ALLOW_RUN_AS_ROOT_CONFIRM="1",
                     OMPI_MCA_rmaps_base_oversubscribe="1",
                     PYTHONPATH="" if wheel else str(package),
                     PRTE_MCA_rmaps_default_mapping_policy=":oversubscribe")
    with tempfile.TemporaryDirectory() as folder:
        def run(*command):
            subprocess.run(command, cwd=folder, env=variables, check=True, timeout=1500)

        run(conda, "create", "-qy", "-p", folder + "/env", "--override-channels", "-c",
            "conda-forge", f"python=3.{minor}", "pip", "salib")
        if wheel:
            run("env/bin/python", "-m", "pip", "install", "--quiet", "--no-index", wheel)
            run("env/bin/nines", "run", "checkout", "--runs=64")
        pathlib.Path(folder, "web-and-db.yaml").write_text(blocks("yaml"))
        run("env/bin/python", "-c", blocks("python") + CHECKS)


if __name__ == "__main__":
    main()
