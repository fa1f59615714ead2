#!/usr/bin/env python3
"""What the page about Python and R shows works: notebooks_test.py SOURCE BUILD

Each block of Python and R runs by itself, and draws the picture that it names. Fits
of lifetimes agree with those of R's package survival."""
import csv
import os
import pathlib
import re
import subprocess
import sys
import tempfile

source, build = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
PYTHON = "/usr/bin/python3"  # of the system: it has pandas as a package
environment = dict(
    os.environ,
    PATH=os.pathsep.join([str(build / "studies"), os.environ["PATH"]]),
    PYTHONPATH=str(build / "studies" / "python"),
    MPLBACKEND="Agg",
)


def run(command, folder, text=None):
    done = subprocess.run(command, cwd=folder, env=environment, input=text, text=True, timeout=1200,
                          capture_output=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{command}: exit code {done.returncode}\n{text or ''}\n{done.stderr[-2000:]}")
    return done.stdout


def blocks_of(page):
    text = (source / "docs" / "guides" / page).read_text(encoding="utf-8")
    blocks = re.findall(r"^```(python|r)\n(.*?)^```", text, flags=re.M | re.S)
    assert len(blocks) >= 2, page
    return blocks


def blocks_run():
    for language, text in blocks_of("python.md"):
        with tempfile.TemporaryDirectory() as folder:
            said = run([PYTHON, "-"] if language == "python" else ["Rscript", "-"], folder, text)
            picture = pathlib.Path(folder) / "checks.png"
            assert picture.stat().st_size > 5000 if picture.name in text else said, text


def blocks_have_the_right_types():
    with tempfile.TemporaryDirectory() as folder:
        mypy = ["mypy", "--strict", "--ignore-missing-imports", "--cache-dir", folder, "-c"]
        for page in ("python.md", "sobol.md"):
            run(mypy + ["".join(text for kind, text in blocks_of(page) if kind == "python")], folder)
        # The package's types are seen, and not ignored as a missing import.
        wrong = "import nines; nines.load('x').run(seed='1')  # type: ignore[arg-type]"
        run(mypy + [wrong], folder)


def fits_agree():
    """Laws and survival curves beside those of R, for lives of which a part still runs."""
    with tempfile.TemporaryDirectory() as folder:
        run(["Rscript", "-"], folder, """
set.seed(1)
life <- rweibull(400, 1.4, 900)
data <- data.frame(age_days = round(pmin(life, 800), 3), event = as.integer(life < 800))
write.csv(data, "fleet.csv", row.names = FALSE)
library(survival)
out <- c()
for (law in c("exponential", "weibull", "lognormal")) {
  fit <- survreg(Surv(age_days, event) ~ 1, data, dist = law)
  m <- coef(fit); s <- fit$scale
  mean <- switch(law, exponential = exp(m), weibull = exp(m) * gamma(1 + s), lognormal = exp(m + s^2 / 2))
  out <- c(out, sprintf("%s,%.10g,%.10g", law, mean, ifelse(law == "weibull", 1 / s, s)))
}
writeLines(out, "r.csv")
""")
        theirs = {law: (float(mean), float(form)) for law, mean, form in
                  csv.reader(open(pathlib.Path(folder) / "r.csv", encoding="utf-8"))}
        said = run(["nines", "fit", "fleet.csv"], folder)
        for law, (mean, form) in theirs.items():
            line = next(line for line in said.splitlines() if line.split()[:1] == [law])
            ours = float(line.split()[1].removesuffix("d"))
            assert abs(ours / mean - 1) < 0.006, (law, ours, mean)  # three digits are told
            if law != "exponential":
                ours = float(re.search(r"(?:shape|sigma) ([\d.]+)", line).group(1))
                assert abs(ours / form - 1) < 0.006, (law, ours, form)


blocks_run()
blocks_have_the_right_types()
fits_agree()
print("the page and the fits: as they should be")
