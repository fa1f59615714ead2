nines: 1
title: Two servers in two rooms
types:
  server:
    failures:
      software: {mttf: 45d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
components:
  users: {kind: client}
  switch-[1..2]: {kind: switch}
  db-[1..2]: {type: server}
links:
  line-1: {between: [users, switch-1]}
  line-2: {between: [users, switch-2]}
  trunk: {between: [switch-1, switch-2], failures: {cut: {mttf: 1y, mttr: 3h}}}
  port-1: {between: [switch-1, db-1]}
  port-2: {between: [switch-2, db-2]}
groups:
  db:
    policy: active_standby
    members: db-*
    detection: {heartbeat: {interval: 1s, misses: 5}}
    failover: 5s
services:
  store: {through: db, workload: {writes: 100/s}}
