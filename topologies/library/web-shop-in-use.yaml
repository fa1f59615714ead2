# yaml-language-server: $schema=../topology.schema.json
# Topic: operations
#
# The web-shop example in production: weekly deployments, monthly patching, human error during
# repairs, and an occasional sale. Hardware and software failures cause only seconds of downtime per
# year. The rest comes from changes, human error and load.
# `nines run web-shop-in-use --failures-only` leaves these out and gives exactly the same result as
# web-shop.
#
# Sources: DORA's high performers recover within a day, but a web server that returns errors is
# noticed within minutes (PagerDuty, State of Digital Operations). The Uptime Institute's survey
# implies 0.17 outages per year from human error. With about 36 repairs and patches per year on the
# database pair, that is 0.5 % per operation.
nines: 1
title: Web shop with deployments, patching, human error and load spikes
source: round  # values without their own source are round-number estimates

types:
  small-server:
    capacity: 250/s
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {time_to_failure: weibull(shape=1.2 mean=4y), time_to_repair: lognormal(mean=8h cv=0.8)}
  db-server:
    like: small-server
    capacity: 1200/s
    failures:
      disk: {mttf: 6y, mttr: 12h, counts_as: hardware}

components:
  users:      {kind: client}
  lb-[1..2]:  {kind: load_balancer, failures: {software: {mttf: 180d, mttr: 5min}}}
  web-[1..4]: {kind: node, type: small-server}
  db-[1..2]:  {kind: node, type: db-server}

groups:
  edge: {policy: active_standby, members: lb-*}
  web:  {policy: active_active, members: web-*, min_healthy: 2}
  db:
    policy: active_standby
    members: [db-1, db-2]
    mistakes: {share: 0.5 %, strikes: all, takes: lognormal(median=45min p95=4h),
      source: {share: "derived: Uptime Institute 2025: nearly 40 % had a major outage from human error in 3 years"}}

services:
  shop:
    from: users
    through: [edge, web, db]
    workload: {reads: 380/s, writes: 20/s}
    serves_at_least: 80 %
    surges:
      sale: {when: {mean: 300d}, load: 400 %, lasts: 30min}

maintenance:
  release:
    of: web
    when: {every: 1week, days: tue, hours: 10:00-16:00}
    takes: lognormal(median=40s p95=2min)
    bad:
      share: 10 %
      noticed: lognormal(median=6min p95=30min)
      rollback: 2min
      source:
        share: "DORA, State of DevOps 2023: high performers have a change failure rate of 10 %"
        noticed: "derived: PagerDuty 2021: acknowledged in 4 to 6 min; the spread is assumed"
  patches:
    of: db
    when: {every: 30d, days: sun, hours: 02:00-06:00, source: {every: "Canonical and Microsoft: patches are released monthly"}}
    takes: 10min

# On purpose, this design misses the SLO, mostly through bad releases.
objectives: {availability: 99.99 %, rto: 1h}
