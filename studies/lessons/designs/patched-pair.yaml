nines: 1
title: Two servers that are patched in turn
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
components:
  users: {kind: client}
  web-[1..2]: {type: server}
groups:
  web: {policy: active_active, members: web-*, detection: {health_check: {interval: 2s, fall: 3}}}
services:
  site: {through: web, workload: {reads: 100/s}}
maintenance:
  patches: {of: web, when: {every: 4week, days: sun, hours: 02:00-04:00}, takes: 15min}
