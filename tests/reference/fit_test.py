#!/usr/bin/env python3
"""Compares `nines fit` with R's package survival on censored and truncated tables.

Usage: fit_test.py PROGRAM
"""
import pathlib
import re
import subprocess
import sys
import tempfile

# survreg does not take delayed entry. For that, the likelihood is built from the package's
# distributions and maximised with optim; survfit does take it.
R_SCRIPT = """
library(survival)
set.seed(1)
report <- function(table, law, m, s) {
  mean <- switch(law, exponential = exp(m), weibull = exp(m) * gamma(1 + s),
                 lognormal = exp(m + s^2 / 2))
  cat(table, law, mean, ifelse(law == "weibull", 1 / s, s), "\\n")
}
laws <- c("exponential", "weibull", "lognormal")

life <- rweibull(1500, 3, 900)
entry <- round(runif(1500, 0, 1000), 3)
late <- data.frame(age_days = round(pmin(life, entry + 300), 3),
                   event = as.integer(life < entry + 300), entry = entry)
late <- late[late$age_days > late$entry, ]
write.csv(late, "late.csv", row.names = FALSE)
for (law in laws) {
  scale <- function(p) ifelse(law == "exponential", 1, exp(p[2]))
  survives <- function(t, p) log1p(-psurvreg(t, p[1], scale(p), law))
  loss <- function(p) with(late, -sum(
    ifelse(event == 1, log(dsurvreg(age_days, p[1], scale(p), law)), survives(age_days, p)) -
      survives(entry, p)))
  p <- optim(c(7, -1), loss, control = list(reltol = 1e-12))$par
  report("late", law, p[1], scale(p))
}
curve <- survfit(Surv(entry, age_days, event) ~ 1, late)
write(summary(curve)$surv, "curve.txt", ncolumns = 1)

begin <- round(runif(300, 0, 5000))
minutes <- pmin(ceiling(rlnorm(300, 6, 1)), 5001 - begin)
closed <- begin + minutes < 5001
stamp <- function(m) format(as.POSIXct("2024-03-01", tz = "UTC") + 60 * m, "%Y-%m-%d %H:%M")
write.csv(data.frame(from = stamp(begin), to = ifelse(closed, stamp(begin + minutes), "")),
          "open.csv", row.names = FALSE)
stopifnot(sum(!closed) > 20, stamp(5001) == "2024-03-04 11:21")
for (law in laws) {
  fit <- survreg(Surv(minutes / 1440, closed) ~ 1, dist = law)
  report("open", law, coef(fit), fit$scale)
}
"""
DAYS = {"d": 1, "h": 1 / 24, "min": 1 / 1440}


def output(command, folder, text=None):
    return subprocess.run(command, cwd=folder, input=text, text=True, stdout=subprocess.PIPE,
                          check=True, timeout=300).stdout


def main(program, folder):
    theirs = output(["Rscript", "-"], folder, R_SCRIPT).splitlines()
    ours = {
        "late": output([program, "fit", "late.csv", "--svg", "late.svg"], folder),
        "open": output([program, "fit", "open.csv", "--until", "2024-03-04 11:21"], folder),
    }
    assert len(theirs) == 6, theirs
    for table, law, mean_days, form in (line.split() for line in theirs):
        row = re.search(rf"^  {law} +([\d.]+)(\w+).*", ours[table], flags=re.M)
        print(f"{table}: R {float(mean_days):.4g} d, {float(form):.4g}; nines{row[0]}")
        # nines prints three digits.
        assert abs(float(row[1]) * DAYS[row[2]] / float(mean_days) - 1) < 0.006
        if law != "exponential":
            our_form = float(re.search(r"(?:shape|sigma) ([\d.]+)", row[0])[1])
            assert abs(our_form / float(form) - 1) < 0.006

    # The first line of the picture is the axis at survival 0. The steps start at 1, and leave
    # out the narrowest.
    picture = (folder / "late.svg").read_text(encoding="utf-8")
    bottom = float(re.search(r'<path d="M[\d.]+ ([\d.]+)', picture)[1])
    points = re.search(r'<polyline points="([^"]+)', picture)[1].split()
    top, *heights = (float(point.split(",")[1]) for point in points[::2])
    steps = [(bottom - y) / (bottom - top) for y in heights]
    curve = [float(line) for line in (folder / "curve.txt").read_text(encoding="utf-8").split()]
    assert len(steps) > len(curve) / 2
    assert all(min(abs(step - share) for share in curve) < 0.0002 for step in steps)


with tempfile.TemporaryDirectory() as scratch:
    main(sys.argv[1], pathlib.Path(scratch))
