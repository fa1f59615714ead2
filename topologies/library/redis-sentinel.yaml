# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# Redis with two replicas and Sentinel. Replication is always asynchronous, so a failover loses the
# most recent writes. By default, failover starts only after the master has been unresponsive for 30
# seconds. Check default timeouts like this one before tuning anything else. A master that restarts
# within that time keeps its role, and has lost the writes since its last snapshot.
#
# Sources: Redis documentation, "High availability with Redis Sentinel". After a process crash the
# next PING is refused immediately; an unreachable host gets its next PING up to a second later. A
# replica is promoted within 0.4 s of the timeout, but Sentinel announces it to clients only once
# its INFO reports it as master, and polls INFO every second (sentinel.c). "Redis replication":
# replication is asynchronous; a returning replica requests a partial resynchronisation, or a full
# one if writes were lost.
nines: 1
title: Redis with Sentinel
source: round  # values without their own source are round-number estimates

types:
  redis-server:
    failures:
      redis:    {mttf: 120d, time_to_repair: lognormal(median=1min p95=10min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  redis-[1..3]: {kind: node, type: redis-server}

groups:
  redis:
    policy: primary_replica
    members: redis-*
    replication: {lag: 10ms, data: 4GB, resync: 100MB/s, disk_lag: uniform(0s 1min),
                  source: {disk_lag: "derived: Redis 7, redis.conf: save 60 10000, appendonly no"}}
    detection:   # 30 s after the first failed PING
      heartbeat: {interval: 1s, misses: 31, process_ends: 30s,
                  source: {interval: "Redis 7, High availability with Redis Sentinel: a PING every second",
                           process_ends: "Redis 7, sentinel.conf: down-after-milliseconds 30000"}}
    quorum: true
    goes_on: true
    failover: uniform(1.1s 1.3s)
    stale_promotion: at_once
    source: {failover: "measured with Redis 7.0.15: 1.1 to 1.3 s"}

services:
  keys: {from: application, through: redis, workload: {reads: 5000/s, writes: 1000/s}}

# On purpose, this design misses the RPO, through those restarts.
objectives: {availability: 99.99 %, rpo: 100ms}
