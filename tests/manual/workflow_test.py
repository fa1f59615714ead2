#!/usr/bin/env python3
"""Runs the manual's GitHub Actions workflows on a push and pull requests: workflow_test.py SOURCE PROGRAM

The archive holds a link to PROGRAM. `helm` is the stand-in of the folder stubs.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import yaml

source, program = (pathlib.Path(path).resolve() for path in sys.argv[1:3])
guides = source / "docs" / "guides"


def blocks(page, language):
    return re.findall(f"```{language}\n(.*?)```", (guides / page).read_text(encoding="utf-8"), re.S)


workflow, helm_step = map(yaml.safe_load, blocks("checks.md", "yml"))
assert workflow["jobs"]["nines"]["env"] == {"ARCHIVE_URL": "${{ vars.NINES_ARCHIVE_URL }}"}
slo_steps = workflow["jobs"]["nines"]["steps"]
chart_steps = slo_steps[:-2] + helm_step
shop = blocks("slos.md", "yaml")[0]

releases = tempfile.TemporaryDirectory()
launcher = pathlib.Path(releases.name, "nines-0-linux-x86_64/bin/nines")
launcher.parent.mkdir(parents=True)
launcher.symlink_to(program)
archive_url = "file://" + shutil.make_archive(f"{releases.name}/archive", "gztar", releases.name, "nines-0-linux-x86_64")


def check_out(work, changed_files):
    """Creates a repository with `shop` and the chart on the base branch, then changes files."""
    (work / "storefront.yaml").write_text(shop)
    shutil.copytree(guides / "chart", work / "chart")
    subprocess.run("git init -q && git add ."
                   " && git -c user.name=a -c user.email=a@example.org commit -qm shop"
                   " && git update-ref refs/remotes/origin/main HEAD", shell=True, cwd=work, check=True)
    for name, text in changed_files.items():
        (work / name).write_text(text)
    (work / "bin").mkdir()
    shutil.copy(source / "tests" / "manual" / "stubs" / "helm", work / "bin")


def run_job(steps, event, changed_files):
    """Returns the names of the failed steps, and the job summary."""
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        check_out(work, changed_files)
        summary = work / "summary.md"
        summary.touch()
        environment = dict(os.environ, PATH=f"{work / 'bin'}{os.pathsep}{os.environ['PATH']}",
                           GITHUB_BASE_REF="main" if event == "pull_request" else "",
                           ARCHIVE_URL=archive_url, RUNNER_TEMP=tempfile.mkdtemp(dir=work),
                           GITHUB_PATH=str(work / "path"),
                           GITHUB_STEP_SUMMARY=str(summary))
        failed = []
        for step in steps:
            conditions = {"": not failed,
                          "github.event_name == 'pull_request'": not failed and event == "pull_request",
                          "${{ !cancelled() }}": True}
            if not conditions[step.get("if", "")]:
                continue
            if (work / "path").exists():
                environment["PATH"] = (work / "path").read_text().strip() + os.pathsep + environment["PATH"]
            if "run" in step:
                if subprocess.run(["sh", "-ec", step["run"]], cwd=work, env=environment, check=False).returncode:
                    failed.append(step.get("name", step["run"]))
        return failed, summary.read_text(encoding="utf-8")


def expect(job, failed, words=""):
    assert job[0] == failed and words in job[1], job


def run_slo_job(event, topology):
    return run_job(slo_steps, event, {"storefront.yaml": topology})


def run_chart_job(old, new):
    values = (guides / "chart" / "values.yaml").read_text()
    assert old in values
    return run_job(chart_steps, "pull_request", {"chart/values.yaml": values.replace(old, new)})


COMPARE, OBJECTIVES = "Compare with the base branch", "Check the objectives"
slower, much_slower = (shop.replace("mttr: 2min", f"mttr: {time}") for time in ("2.5min", "1h"))
expect(run_slo_job("push", shop), [])
expect(run_slo_job("pull_request", shop), [], "Check passed")
expect(run_slo_job("pull_request", slower), [COMPARE], "is worse in downtime")
expect(run_slo_job("pull_request", much_slower), [COMPARE, OBJECTIVES], "Check failed")

expect(run_chart_job("tag: 1.4.0", "tag: 1.5.0"), [], "No change to simulate")
expect(run_chart_job("webReplicas: 2", "webReplicas: 1"), [COMPARE], "`replicas` 2 → 1")
