# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# PostgreSQL with a hot standby and default settings. Replication is asynchronous because
# synchronous_standby_names is empty, and an operator has to promote the standby. The standby also
# serves reads, so read availability is much higher than write availability.
#
# Sources: PostgreSQL 15 documentation, sections 27.2 (log-shipping standby servers: "streaming
# replication is asynchronous by default", with a delay "typically under one second") and 27.3
# (failover: PostgreSQL does not include failure detection). `resync` models pg_basebackup.
nines: 1
title: PostgreSQL hot standby, asynchronous replication, manual failover
source: round  # values without their own source are round-number estimates

types:
  postgres-server:
    failures:
      postgres: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  pg-[1..2]: {kind: node, type: postgres-server}

groups:
  pg:
    policy: primary_replica
    members: pg-*
    reads: any
    replication: {lag: exponential(mean=300ms), data: 100GB, resync: 80MB/s}
    detection: {delay: {down: 1min}}
    automatic: 0 %
    manual_failover: lognormal(median=20min p95=1h)

services:
  orders: {from: application, through: pg, workload: {reads: 300/s, writes: 50/s}}

objectives: {availability: 99.95 %, rpo: 5s}
