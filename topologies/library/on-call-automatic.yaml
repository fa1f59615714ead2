# yaml-language-server: $schema=../topology.schema.json
# Topic: operations
#
# Like on-call, but failover is automatic. One failover in twenty does not work, and the on-call
# engineer then promotes the replica. Even imperfect automation avoids most of the long night-time
# outages. Set `automatic` to 50 % and to 100 %, and compare the longest outages.
#
# Sources: alerting and escalation are the same as in on-call.
nines: 1
title: Database with automatic failover and an on-call fallback
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  db-[1..2]:
    kind: node
    failures:
      kernel:   {effect: silent, mttf: 180d, mttr: 5min}
      hardware: {effect: silent, mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}

groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 100ms}
    detection: {heartbeat: {interval: 1s, misses: 10}}
    failover: 20s
    automatic: 95 %
    manual_failover: by(ops 10min)

services:
  shop:
    from: users
    through: db
    workload: {writes: 50/s}
    profile: {night: {hours: 22:00-07:00, load: 10 %}}

alerts:
  db-down: {watches: db, for: 1min, calls: ops}

crews:
  ops:
    size: 1
    response: on_call(answers=hours(22:00-07:00=20min else=5min) misses=20% after=30min levels=3 else=8h)

# On purpose, this design misses the RTO, in some of the failovers that need the engineer.
objectives: {availability: 99.95 %, rto: 30min}
