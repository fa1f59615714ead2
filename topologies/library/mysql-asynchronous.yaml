# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# MySQL with two asynchronous replicas and manual failover. Replicas alone help less than expected.
# They save little downtime, because an operator has to promote one, and writes that were not yet
# replicated are lost. Compare the lost writes with mysql-semi-synchronous.
#
# Sources: MySQL 8.0 Reference Manual, chapter 17: "By default, replication is asynchronous". The
# lag, within one data centre, is of the same order as the manual's example of
# Seconds_Behind_Source.
nines: 1
title: MySQL, asynchronous replication, manual failover
source: round  # values without their own source are round-number estimates

types:
  mysql-server:
    capacity: 800/s
    failures:
      mysqld:   {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

components:
  application: {kind: client}
  mysql-[1..3]: {kind: node, type: mysql-server}

groups:
  mysql:
    policy: primary_replica
    members: mysql-*
    replication: {mode: asynchronous, lag: exponential(mean=500ms)}
    detection: {delay: {down: 1min}}
    automatic: 0 %
    manual_failover: lognormal(median=20min p95=1h)

services:
  orders: {from: application, through: mysql, workload: {reads: 300/s, writes: 50/s}}

# On purpose, this design misses the RPO.
objectives: {availability: 99.95 %, rpo: 0 writes}
