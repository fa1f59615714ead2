# yaml-language-server: $schema=../topology.schema.json
# Topic: storage
#
# An HDFS cluster of twelve DataNodes in three racks, behind a pair of NameNodes. Each block has
# three replicas in two racks, so a rack and one more node make some blocks unreadable. A failed
# disk stops its DataNode until an operator takes the disk out of the configuration.
#
# Sources: Apache Hadoop 3.3, hdfs-default.xml: dfs.replication 3, dfs.namenode.replication.min 1,
# dfs.blocksize 128 MiB, dfs.datanode.failed.volumes.tolerated 0. A ZooKeeper client pings three
# times per session timeout. The failover controller's health monitor (core-default.xml) detects
# that the NameNode process has exited.
nines: 1
title: HDFS, twelve DataNodes in three racks, two NameNodes
source: round  # values without their own source are round-number estimates

domains:
  rack-[1..3]: {mttf: 10y, mttr: 4h}

types:
  data-node:
    failures:
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
      volume:   {mttf: 18y, mttr: 4h}  # one of its four disks
  name-node:
    failures:
      process:  {mttf: 120d, time_to_repair: lognormal(median=5min p95=30min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  jobs: {kind: client}
  name-[1..2]: {kind: node, type: name-node, domain: {spread: rack-*}}
  data-[1..12]: {kind: node, type: data-node, domain: {spread: rack-*}}
  disk-[1..48]: {part: hard-disk, disk_size: 16TB, runs_on: {hosts: data-*, moves: false}}

groups:
  names:
    policy: active_standby
    members: name-*
    detection:
      heartbeat: {interval: 3.3s, misses: 3, process_ends: 1s,
                  source: {interval: "derived: Apache Hadoop 3.3: ha.zookeeper.session-timeout.ms 10000",
                           process_ends: "Apache Hadoop 3.3: ha.health-monitor.check-interval.ms 1000"}}
    failover: 30s
  blocks:
    policy: pool
    members: disk-*
    replicas: 3
    block_size: 134MB
    monitors: 0  # the NameNodes are a step of the service
    data: 150TB
    evicted_after: 10.5min
    rebuild: 50MB/s
    restore: 7d
    source: {evicted_after: "derived: Apache Hadoop 3.3, hdfs-default.xml: dead after 2 x 5 min + 10 x 3 s"}

services:
  files: {from: jobs, through: [names, blocks]}

objectives: {availability: 99.9 %}
