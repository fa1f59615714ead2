# yaml-language-server: $schema=../topology.schema.json
# Topic: basics
#
# A shop with two load balancers, four web servers of which two must be healthy, and a database with
# an asynchronous replica. Every tier is redundant, yet each failure costs a few seconds: until it is
# detected, and until a standby serves. Those seconds outweigh the overlapping failures, which are
# all that web-shop counts.
#
# Sources: RFC 5798 (VRRP: one advertisement a second); HAProxy Configuration Manual 2.6 (inter 2s,
# fall 3); Patroni 3.0, Dynamic configuration settings (ttl 30 s, loop_wait 10 s).
nines: 1
title: Online shop with failure detection, failover times and replication lag
source: round  # values without their own source are round-number estimates

types:
  small-server:
    capacity: 250/s
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
  db-server: {like: small-server, capacity: 500/s}

components:
  users:      {kind: client}
  lb-[1..2]:  {kind: load_balancer, failures: {software: {mttf: 180d, mttr: 5min}}}
  web-[1..4]: {kind: node, type: small-server}
  db-[1..2]:  {kind: node, type: db-server}

groups:
  edge: {policy: active_standby, members: lb-*, detection: vrrp}
  web:  {policy: active_active, members: web-*, min_healthy: 2, detection: health_check}
  db:
    policy: primary_replica
    members: db-*
    detection: {delay: {down: uniform(20s 30s), source: "derived: Patroni 3.0: ttl 30 s, loop_wait 10 s"}}
    failover: 10s
    replication: {lag: 1s, source: "Amazon Aurora User Guide: a global database typically lags under 1 s"}
    source: {failover: "derived: Patroni 3.0: a replica notices the expired key within loop_wait, 10 s"}

services:
  shop: {from: users, through: [edge, web, db], workload: {reads: 380/s, writes: 20/s}}

objectives: {availability: 99.99 %, rto: 1h, rpo: 5s}
