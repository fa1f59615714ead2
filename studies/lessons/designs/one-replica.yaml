nines: 1
title: A database with an asynchronous replica
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
components:
  users: {kind: client}
  db-[1..2]: {type: server}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 300ms}
    detection: {heartbeat: {interval: 1s, misses: 5}}
    failover: 5s
services:
  shop: {through: db, workload: {reads: 80/s, writes: 20/s}}
