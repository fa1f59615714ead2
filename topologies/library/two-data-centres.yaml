# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# A database in two data centres, with a synchronous replica in the first and two asynchronous
# replicas in the second, which an operator must promote. If the first data centre is lost, the
# remote replicas preserve all data except the last few seconds of writes. The replication streams
# can also fail, and a backlog builds up while they are down.
nines: 1
title: Synchronous replication within a data centre, asynchronous to a second
source: round  # values without their own source are round-number estimates

types:
  db-server:
    failures:
      software: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
  line:                                  # replication stream to the second data centre
    mode: asynchronous
    lag: 200ms
    delay: 20ms
    bandwidth: 1Gbit/s
    write_size: 4kB
    failures: {cut: {mttf: 180d, mttr: 4h}}

domains:
  first:  {title: First site, failures: {lost: {mttf: 10y, mttr: 1d}}}
  second: {title: Second site, failures: {lost: {mttf: 10y, mttr: 1d}}}

components:
  application: {kind: client}
  near-[1..2]: {kind: node, type: db-server, domain: first}
  far-[1..2]:  {kind: node, type: db-server, domain: second}

streams:
  to-far-1: {type: line, to: far-1}
  to-far-2: {type: line, to: far-2}

groups:
  db:
    policy: primary_replica
    members: [near-1, near-2, far-1, far-2]
    replication: {mode: synchronous, degrade_after: 5s}
    detection: {delay: {down: 10s}}
    failover: 20s
    failover_to: {manual: far-*}
    manual_failover: 4h

services:
  bank: {from: application, through: db, workload: {reads: 900/s, writes: 100/s}}

# On purpose, this design misses the RPO, if the first data centre is lost.
objectives: {availability: 99.95 %, rpo: 0 writes}
