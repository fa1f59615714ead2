# yaml-language-server: $schema=../topology.schema.json
# Topic: failover
#
# The two servers of active-active, with one active and one on standby (active-passive). When the
# active server fails, all requests fail until the failure is detected and failover completes. A
# failure of the standby has no impact. Response time is always that of a single server.
#
# Sources: corosync.conf(5) (token 3 s, consensus 3.6 s); Pacemaker Explained (no failback if
# resource-stickiness is above 0). `failover` is the time to start the service on the standby.
nines: 1
title: Two servers, active-standby
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  web-[1..2]:
    kind: node
    capacity: 150/s
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      host:     {effect: silent, mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}

groups:
  web:
    policy: active_standby
    members: web-*
    sessions: sticky
    detection: heartbeat
    failover: 10s

services:
  site: {from: users, through: web, workload: {reads: 120/s, sessions: 2000, session_length: 20min}}
