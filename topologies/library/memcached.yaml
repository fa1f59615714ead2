# yaml-language-server: $schema=../topology.schema.json
# Topic: capacity
#
# Four memcached servers in front of a database that cannot handle the load without them. The hit
# ratio is 90 %, and the database is sized for the misses plus some headroom. A restarted memcached
# server is empty, so its reads go to the database until it has warmed up. The cache has become a
# critical dependency: losing one of the four servers overloads the database.
#
# Sources: memcached documentation, "About" and "Configuring clients": data does not survive a
# restart, and clients distribute keys by hashing.
nines: 1
title: Four memcached servers in front of a database
source: round  # values without their own source are round-number estimates

types:
  server:
    failures:
      software: {mttf: 90d, time_to_repair: lognormal(median=2min p95=15min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  mem-[1..4]: {kind: node, type: server}
  db-[1..2]:  {kind: node, type: server, capacity: 2500/s}

groups:
  cache: {policy: cache, members: mem-*, hit_ratio: 90 %, warm_up: 20min}
  db:
    policy: primary_replica
    members: db-*
    replication: {mode: semi_synchronous}
    detection: {heartbeat: {interval: 1s, misses: 5}}
    failover: 10s

services:
  pages: {from: application, through: [cache, db], workload: {reads: 9000/s, writes: 300/s}, serves_at_least: 95 %}

# On purpose, this design misses the SLO.
objectives: {availability: 99.9 %}
