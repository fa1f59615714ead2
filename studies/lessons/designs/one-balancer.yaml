nines: 1
title: Two servers behind a load balancer
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
  balancer:
    failures:
      hardware: {mttf: 5y, time_to_repair: lognormal(mean=6h cv=0.8)}
components:
  users: {kind: client}
  lb-1: {kind: load_balancer, type: balancer}
  web-[1..2]: {type: server}
groups:
  edge: {policy: active_active, members: lb-*}
  web: {policy: active_active, members: web-*, detection: {health_check: {interval: 2s, fall: 3}}}
services:
  site: {through: [edge, web], workload: {reads: 100/s}}
