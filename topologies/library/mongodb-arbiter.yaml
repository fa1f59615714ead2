# yaml-language-server: $schema=../topology.schema.json
# Topic: quorum
#
# MongoDB with two data-bearing members and an arbiter, which votes but stores no data. With an
# arbiter the default write concern is 1, so the primary acknowledges writes without waiting for
# replication. While one member is down, only the other stores new writes. If that member fails
# before the first has caught up, the stale member is elected and those writes are rolled back.
# Compare with mongodb-replica-set, which has three data-bearing members and write concern
# "majority".
#
# Sources: MongoDB 7.0 Manual: "Replica Set Arbiter"; "Write Concern" (implicit default with
# arbiters: 1); "Replica Set Elections" (electionTimeoutMillis 10 s).
nines: 1
title: MongoDB, two members and an arbiter
source: round  # values without their own source are round-number estimates

types:
  host:
    failures:
      process:  {mttf: 60d, mttr: 1min}
      hardware: {effect: silent, mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  mongo-[1..2]: {kind: node, type: host}
  arbiter: {kind: node, type: host}

groups:
  set:
    policy: quorum
    members: mongo-*
    witness: arbiter
    write_quorum: 1
    replication: {lag: 10ms}
    election:
      delay: {takes: 12s, source: "MongoDB 7.0 Manual, Replica Set Elections: a median of at most 12 s"}

services:
  shop: {from: application, through: set, workload: {reads: 900/s, writes: 100/s}}

objectives: {availability: 99.99 %, rpo: 1min}
