nines: 1
title: Two racks on one power feed
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
domains:
  feed: {failures: {power: {mttf: 3y, mttr: 2h}}}
  rack-a: {in: feed, failures: {breaker: {mttf: 10y, mttr: 3h}}}
  rack-b: {in: feed, failures: {breaker: {mttf: 10y, mttr: 3h}}}
components:
  users: {kind: client}
  web-[1..2]: {type: server, domain: {spread: [rack-a, rack-b]}}
  db-[1..2]: {type: server, domain: {spread: [rack-a, rack-b]}}
groups:
  web: {policy: active_active, members: web-*, detection: perfect}
  db: {policy: active_active, members: db-*, detection: perfect}
services:
  shop: {through: [web, db], workload: {reads: 100/s}}
