# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# A database with a synchronous replica 60 ms away: a write is acknowledged once both have stored
# it. This is the opposite trade-off to two-sites-asynchronous. No write is ever lost, but each one
# waits for a round trip, and writes are rejected while either database is down. Reads continue.
#
# Only the databases fail, and detection is instant, so the results have closed forms. If each
# database has availability A, write availability is A^2 and read availability is 1 - (1 - A)^2.
nines: 1
title: A database in two sites 60 ms apart, synchronous replication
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
       replication: {mode: synchronous}}

services:
  shop: {from: users, through: db, workload: {reads: 380/s, writes: 20/s}}

objectives: {rpo: 0 writes}
