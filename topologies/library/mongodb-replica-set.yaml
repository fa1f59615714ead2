# yaml-language-server: $schema=../topology.schema.json
# Topic: quorum
#
# A three-member MongoDB replica set with write concern "majority". Two members must store each
# write, and reads go to the elected primary. The example shows how much downtime comes from
# elections: MongoDB waits ten seconds before it replaces a failed primary, while etcd-three waits
# one second.
#
# Sources: MongoDB 7.0 Manual: "Replica Set Elections" (electionTimeoutMillis 10000); "Write
# Concern" (the default is `w: "majority"`).
nines: 1
title: MongoDB replica set, write concern majority
source: round  # values without their own source are round-number estimates

types:
  mongo-server:
    failures:
      mongod:   {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  mongo-[1..3]: {kind: node, type: mongo-server}

groups:
  mongo:
    policy: quorum
    members: mongo-*
    election:
      delay: {takes: lognormal(median=12s p95=20s), handover: 0.5s,
              source: {takes: "derived: MongoDB 7.0 Manual: a median of at most 12 s; the spread is assumed",
                       handover: "measured with MongoDB 7.0.34: under 0.6 s"}}

services:
  documents: {from: application, through: mongo, workload: {reads: 900/s, writes: 100/s}}

objectives: {availability: 99.99 %, rto: 30s}
