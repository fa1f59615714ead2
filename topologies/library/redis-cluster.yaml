# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# Redis Cluster with three shards, each with a master and a replica. A master is marked as failed
# after 15 seconds or more, and its replica is promoted within a second. Until then, the other two
# thirds of the keys are still served. The service needs every shard, so it is down three times as
# often as a single pair, unless the application tolerates losing a third of its keys
# (`serves_at_least: 60 %`, with cluster-require-full-coverage no). Failover needs a majority of the
# masters, so a host that runs two of the three is a single point of failure, wherever the replicas
# are. A master that restarts before the failover keeps its role, and has lost the writes since its
# last snapshot.
#
# Sources: Redis 7: a replica that has been disconnected from its master for longer than `within` is
# not promoted. The first unanswered ping is sent up to half a timeout after the last reply
# (cluster.c, clusterCron), so an unreachable host is marked as failed after 15 to 22.5 s. "Redis
# cluster specification": replication is asynchronous, and an election needs votes from a majority
# of the masters. A master that cannot reach that majority also stops serving (cluster.c,
# clusterUpdateState). A crashed master is detected no faster than a silent one (measured with Redis
# 7.0.15). Not modelled: with cluster-require-full-coverage yes, no key is served during
# the one-second election or while a whole shard is down.
nines: 1
title: Redis Cluster, three shards with one replica each
source: round  # values without their own source are round-number estimates

types:
  redis-server:
    failures:
      redis:    {mttf: 120d, time_to_repair: lognormal(median=1min p95=10min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  redis-[1..6]: {kind: node, type: redis-server}

groups:
  cluster:
    policy: primary_replica
    members: redis-*
    shards: 3
    replicas: 2
    voters: primaries
    replication: {lag: 10ms, data: 4GB, resync: 100MB/s, disk_lag: uniform(0s 1min),
                  source: {disk_lag: "derived: Redis 7, redis.conf: save 60 10000, appendonly no"}}
    detection:
      heartbeat: {interval: 7.5s, misses: 3, process_ends: uniform(15s 22.5s),
                  source: {interval: "derived: Redis 7, cluster.c: half of cluster-node-timeout",
                           process_ends: "derived: Redis 7, redis.conf: cluster-node-timeout 15000"}}
    failover: uniform(0.5s 1s)
    stale_promotion: {within: 160s}
    source:
      failover: "Redis cluster specification, replica election: 500 ms plus a random delay of up to 500 ms"
      stale_promotion: "derived: Redis 7, redis.conf: cluster-replica-validity-factor 10, times 15 s, plus repl-ping-replica-period"

services:
  keys: {from: application, through: cluster, workload: {reads: 9000/s, writes: 1800/s}}

# On purpose, this design misses the RPO, through those restarts.
objectives: {availability: 99.9 %, rpo: 100ms}
