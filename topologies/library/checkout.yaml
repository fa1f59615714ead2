# yaml-language-server: $schema=../topology.schema.json
# Topic: basics
#
# A starter model: a load balancer and a database with an asynchronous replica.
# Edit it to match your system, then simulate it with `nines run`.
nines: 1
title: Checkout service with a load balancer and a replicated database
source: round  # these values are rough estimates; name your own source here

# What can fail. mttf is the mean time to failure, mttr the mean time to repair.
components:
  users:     {kind: client}
  lb:        {kind: load_balancer, failures: {hardware: {mttf: 5y, mttr: 4h}}}
  db-[1..2]: {failures: {crash: {mttf: 180d, mttr: 2h}}}  # db-1 and db-2

# How components back each other up. To add a second load balancer, rename lb to
# lb-[1..2] above and write `members: lb-*` here.
groups:
  edge: {policy: active_active, members: lb}
  db:   {policy: primary_replica, members: db-*, detection: heartbeat, failover: 30s,
         replication: {mode: asynchronous, lag: 300ms}}

# The path of a request. The service is up while every group in `through` is up.
services:
  shop: {through: [edge, db], workload: {writes: 50/s}}

# Your targets: availability (SLO), longest outage (RTO) and largest data loss (RPO).
# With `covers: all`, checks and plans enforce the RTO and RPO on every event, however rare.
# On purpose, this design misses the RTO and the RPO: the load balancer has no spare, and the
# replica lags.
objectives: {availability: 99.99 %, rto: 5min, rpo: 0 writes}
