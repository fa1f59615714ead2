#!/usr/bin/env python3
"""Runs the manual's GitHub Actions workflows on a push and pull requests: workflow_test.py SOURCE PROGRAM

The cache is a dictionary, and the commands that build and install are stubs: the "package" is a
script that starts PROGRAM. tests/install/install_test.sh tests the real package. `helm` is the
stand-in of the folder stubs.
"""
import os
import pathlib
import re
import shlex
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

STUBS = {
    "bin/apt-get": 'for word; do case $word in ./*.deb) install "$word" bin/nines;; esac; done',
    "bin/cmake": 'test -d "$2"',
    "bin/cpack": f"echo {shlex.quote('#!/bin/sh')} > nines_0_amd64.deb\n"
                 f"""echo {shlex.quote(f'exec {shlex.quote(str(program))} "$@"')} >> nines_0_amd64.deb""",
    "nines/scripts/run.sh": "mkdir -p nines/build/run",
}
cache = {}


def check_out(work, changed_files, nines_commit):
    """Creates a repository with `shop` and the chart on the base branch, then changes files."""
    (work / "storefront.yaml").write_text(shop)
    shutil.copytree(guides / "chart", work / "chart")
    subprocess.run(f"git init -q && git add . && git update-index --add --cacheinfo 160000,{nines_commit},nines"
                   " && git -c user.name=a -c user.email=a@example.org commit -qm shop"
                   " && git update-ref refs/remotes/origin/main HEAD", shell=True, cwd=work, check=True)
    for name, text in changed_files.items():
        (work / name).write_text(text)
    for name, script in STUBS.items():
        (work / name).parent.mkdir(parents=True, exist_ok=True)
        (work / name).write_text(f"#!/bin/sh\n{script}\n")
        (work / name).chmod(0o755)
    shutil.copy(source / "tests" / "manual" / "stubs" / "helm", work / "bin")


def run_job(steps, event, changed_files, nines_commit="1" * 40, archive_url=""):
    """Returns whether nines was built, the names of the failed steps, and the job summary."""
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        check_out(work, changed_files, nines_commit)
        output, summary = work / "output", work / "summary.md"
        summary.touch()
        environment = dict(os.environ, PATH=f"{work / 'bin'}{os.pathsep}{os.environ['PATH']}",
                           GITHUB_BASE_REF="main" if event == "pull_request" else "",
                           ARCHIVE_URL=archive_url, RUNNER_TEMP=tempfile.mkdtemp(dir=work),
                           GITHUB_PATH=str(work / "path"),
                           GITHUB_OUTPUT=str(output), GITHUB_STEP_SUMMARY=str(summary))
        failed, cache_hit = [], False
        for step in steps:
            conditions = {"": not failed,
                          "steps.cache.outputs.cache-hit != 'true'": not failed and not cache_hit,
                          "env.ARCHIVE_URL == ''": not failed and not archive_url,
                          "env.ARCHIVE_URL != ''": not failed and archive_url,
                          "github.event_name == 'pull_request'": not failed and event == "pull_request",
                          "${{ !cancelled() }}": True}
            if not all(conditions[part] for part in step.get("if", "").split(" && ")):
                continue
            if (work / "path").exists():
                environment["PATH"] = (work / "path").read_text().strip() + os.pathsep + environment["PATH"]
            if "run" in step:
                if subprocess.run(["sh", "-ec", step["run"]], cwd=work, env=environment, check=False).returncode:
                    failed.append(step.get("name", step["run"]))
            elif step["uses"].startswith("actions/cache/"):
                assert step["with"]["key"] == "${{ steps.version.outputs.key }}", step
                key, package = output.read_text().removeprefix("key="), work / step["with"]["path"]
                if step["uses"].startswith("actions/cache/save@"):
                    cache[key] = package.read_bytes()
                elif cache_hit := key in cache:
                    package.write_bytes(cache[key])
        return (work / "nines/build").exists(), failed, summary.read_text(encoding="utf-8")


def expect(job, built, failed, words=""):
    assert job[:2] == (built, failed) and words in job[2], job


def run_slo_job(event, topology, *options):
    return run_job(slo_steps, event, {"storefront.yaml": topology}, *options)


def run_chart_job(old, new):
    values = (guides / "chart" / "values.yaml").read_text()
    assert old in values
    return run_job(chart_steps, "pull_request", {"chart/values.yaml": values.replace(old, new)})


COMPARE, OBJECTIVES = "Compare with the base branch", "Check the objectives"
slower, much_slower = (shop.replace("mttr: 2min", f"mttr: {time}") for time in ("2.5min", "1h"))
expect(run_slo_job("push", shop), True, [])
expect(run_slo_job("pull_request", shop), False, [], "Check passed")
expect(run_slo_job("pull_request", slower), False, [COMPARE], "is worse in downtime")
# A new submodule commit is built once, and is cached even if the checks fail.
expect(run_slo_job("pull_request", much_slower, "2" * 40), True, [COMPARE, OBJECTIVES], "Check failed")
expect(run_slo_job("push", shop, "2" * 40), False, [])

expect(run_chart_job("tag: 1.4.0", "tag: 1.5.0"), False, [], "No change to simulate")
expect(run_chart_job("webReplicas: 2", "webReplicas: 1"), False, [COMPARE], "`replicas` 2 → 1")

# With an archive, nothing is compiled, even for a commit that is not in the cache.
with tempfile.TemporaryDirectory() as releases:
    launcher = pathlib.Path(releases, "nines-0-linux-x86_64/bin/nines")
    launcher.parent.mkdir(parents=True)
    launcher.symlink_to(program)
    url = "file://" + shutil.make_archive(f"{releases}/archive", "gztar", releases, "nines-0-linux-x86_64")
    expect(run_slo_job("pull_request", slower, "3" * 40, url), False, [COMPARE], "is worse in downtime")
