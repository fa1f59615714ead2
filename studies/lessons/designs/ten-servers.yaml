nines: 1
title: Ten servers and a weekly release
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
components:
  users: {kind: client}
  web-[1..10]: {type: server}
groups:
  web: {policy: active_active, members: web-*, min_healthy: 6, detection: perfect}
services:
  shop: {through: web, workload: {reads: 500/s}}
maintenance:
  release:
    of: web
    when: {every: 1week, days: tue, hours: 14:00-18:00}
    takes: 40s
    rolling: {max_unavailable: 4}
    bad: {share: 5 %, noticed: 25min, rollback: 2min}
