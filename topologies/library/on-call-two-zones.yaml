# yaml-language-server: $schema=../topology.schema.json
# Topic: operations
#
# Like on-call, but with a follow-the-sun team in two time zones, so the on-call engineer is always
# awake. Failover and repair are unchanged. Pages are acknowledged sooner and missed less often,
# which shows how much downtime comes from slow response at night.
#
# Sources: alerting and escalation are the same as in on-call. Large companies acknowledge a page
# within 4 to 6 min (PagerDuty, State of Digital Operations 2021).
nines: 1
title: Database with an on-call team in two time zones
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
    detection: {delay: {down: 0s}}
    automatic: 0 %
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
    response: on_call(answers=5min misses=5% after=30min levels=3 else=8h)

# On purpose, this design misses the RTO, though far less often than on-call.
objectives: {availability: 99.95 %, rto: 30min}
