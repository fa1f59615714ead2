nines: 1
title: Benchmark, a pair with failover and asynchronous replication
components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 30d, mttr: 4h}}}
groups:
  db:
    policy: primary_replica
    members: db-*
    detection: {delay: {down: uniform(10s 20s), up: 5s}}
    failover: 30s
    replication: {mode: asynchronous, lag: exponential(mean=300ms)}
services:
  shop: {from: users, through: db, workload: {writes: 50/s}}
