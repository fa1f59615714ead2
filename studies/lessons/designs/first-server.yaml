nines: 1
title: One server
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
components:
  users: {kind: client}
  server: {type: server}
groups:
  web: {policy: active_active, members: server}
services:
  site: {through: web, workload: {reads: 100/s}}
