# yaml-language-server: $schema=../topology.schema.json
# Topic: replication
#
# A SQL Server Always On availability group. Two synchronous-commit replicas in the main site fail
# over automatically and lose no writes. An asynchronous-commit replica in a second site needs a
# forced failover by an operator, which takes an hour and loses the last writes. When the
# synchronous secondary fails, writes wait for the session timeout.
#
# Sources: SQL Server documentation: Failover and Failover Modes; Lease, Cluster and Health Check
# Timeouts. Not modelled: the quorum of the Windows cluster, and the failback to the main site.
nines: 1
title: SQL Server availability group with a disaster recovery replica
source: round  # values without their own source are round-number estimates

types:
  sql-server:
    failures:
      host: {effect: silent, mttf: 1y, mttr: 2h}

domains:
  main-site: {failures: {lost: {mttf: 10y, mttr: 1d}}}
  dr-site:   {failures: {lost: {mttf: 10y, mttr: 1d}}}

components:
  application: {kind: client}
  sql-[1..2]: {kind: node, type: sql-server, domain: main-site}
  dr:         {kind: node, type: sql-server, domain: dr-site}

streams:
  to-dr: {to: dr, mode: asynchronous, lag: 2s}

groups:
  ag:
    policy: primary_replica
    members: [sql-1, sql-2, dr]
    replication: {mode: in_sync_set, degrade_after: 10s,
                  source: "SQL Server: the default session timeout is 10 s"}
    detection:
      heartbeat: {interval: 1s, misses: 10,
                  source: "Windows Server 2016: SameSubnetDelay 1 s, SameSubnetThreshold 10"}
    failover: 15s  # redo, and moving the listener
    failover_to: {manual: dr}
    manual_failover: 1h

services:
  erp: {from: application, through: ag, workload: {reads: 400/s, writes: 50/s}}

# On purpose, this design misses the RPO, if the main site is lost.
objectives: {availability: 99.99 %, rpo: 0 writes}
