# yaml-language-server: $schema=../topology.schema.json
# Topic: operations
#
# A database whose replica is promoted by the on-call engineer. Monitoring detects a failure within
# minutes, but the engineer may be asleep, and one page in five is missed. The longest outages start
# at night. Compare with on-call-automatic, which fails over automatically.
#
# Sources: Prometheus and Alertmanager defaults (scrape and evaluation every minute, 30 s wait for a
# new alert group). In `response`, only the escalation after 30 min is a published value (PagerDuty,
# Escalation Policies).
nines: 1
title: Database with manual failover by the on-call engineer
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
    response: on_call(answers=hours(22:00-07:00=20min else=5min) misses=20% after=30min levels=3 else=8h)

# On purpose, this design misses the RTO, in every second failover.
objectives: {availability: 99.95 %, rto: 30min}
