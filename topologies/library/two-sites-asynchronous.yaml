# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# A database with an asynchronous replica 60 ms away. The primary acknowledges a write immediately
# and sends it up to 300 ms later. Writes are fast and continue while the replica is down, but a
# failover loses the writes that were not yet sent. Compare with two-sites-synchronous, then change
# the latency in both: at 1 ms the difference is small.
#
# Only the databases fail, and detection is instant, so the results have closed forms. Let l be the
# failure rate, m the repair rate, and pi_2 and pi_1 the probabilities of serving with two databases
# and with one. The replica is promoted only if it is in sync. Then unavailability is 1 - pi_2 -
# pi_1, where pi_1 = 2 l pi_2 / (m (1 + l / (2 m + l))), and writes are lost at a rate of l pi_2 *
# 300 ms * 20/s.
#
# Sources: 60 ms is roughly the one-way latency from Europe to eastern North America, given the
# speed of light in fibre (200,000 km/s) and a route twice as long as the great circle.
nines: 1
title: A database in two sites 60 ms apart, asynchronous replication
source: round  # values without their own source are round-number estimates

components:
  users:    {kind: client}
  r-[1..2]: {kind: router}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 90d, mttr: 4h}}}

links:
  isp: {between: [users, r-1]}
  l-1: {between: [r-1, db-1]}
  l-2: {between: [r-2, db-2]}
  wan: {between: [r-1, r-2], latency: 60ms}

groups:
  db: {policy: primary_replica, members: db-*, detection: perfect, failover: 0s,
       replication: {lag: 300ms}}

services:
  shop: {from: users, through: db, workload: {reads: 380/s, writes: 20/s}}

# On purpose, this design misses the RPO.
objectives: {rpo: 0 writes}
