# yaml-language-server: $schema=../topology.schema.json
# Topic: maintenance
#
# A new version is deployed to ten servers every Tuesday. One deployment in twenty is bad: every
# request to an updated server fails, and it takes about half an hour to notice and roll back.
# Without deployments the service would have many more nines, and an eleventh server does not help.
# Compare with canary-releases, which adds a canary.
#
# Sources: DORA, State of DevOps 2023: the best teams recover from a failed deployment within an
# hour.
nines: 1
title: Weekly deployments, of which one in twenty is bad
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
    bad:
      share: 5 %
      noticed: lognormal(median=25min p95=1h)
      rollback: 2min
      source: {share: "DORA, State of DevOps 2023: the best teams have a change failure rate of 5 %"}

objectives: {availability: 99.9 %}
