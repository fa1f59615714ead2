nines: 1
title: A standby with slow health checks
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
components:
  users: {kind: client}
  web-[1..2]: {type: server}
groups:
  web:
    policy: active_standby
    members: web-*
    detection: {health_check: {interval: 10s, fall: 3, rise: 2, errs: 0.0003 %}}
    failover: 10s
services:
  site: {through: web, workload: {reads: 100/s}}
