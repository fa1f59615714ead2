# yaml-language-server: $schema=../topology.schema.json
# Topic: maintenance
#
# Like canary-releases, but a bad version leaks memory for two hours before its servers fail. The
# canary phase lasts 15 minutes and detects nothing. Problems from memory leaks, nightly jobs and
# expiring caches appear after the canary phase, on all servers at once.
nines: 1
title: Weekly deployment with faults that appear after two hours
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  web-[1..10]:
    kind: node
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

groups:
  web: {policy: active_active, members: web-*, min_healthy: 6, detection: perfect}

services:
  shop: {from: users, through: web, workload: {reads: 500/s}}

maintenance:
  release:
    of: web
    when: {every: 1week, days: tue, hours: 14:00-18:00}
    takes: lognormal(median=40s p95=2min)
    rolling: {max_surge: 25 %, max_unavailable: 25 %,
              source: "Kubernetes 1.36, Deployments: maxSurge 25 %, maxUnavailable 25 %"}
    steps: [{members: 10 %, pause: 15min}]
    bad:
      share: 5 %
      after: 2h
      noticed: lognormal(median=25min p95=1h)
      check: {interval: 1min, threshold: 1 %, failed_checks: 5,
              source: "Flagger 1.44, most of its examples: one check per minute, error rate up to 1 %"}
      rollback: 2min
      source: {share: "DORA, State of DevOps 2023: the best teams have a change failure rate of 5 %"}

objectives: {availability: 99.9 %}
