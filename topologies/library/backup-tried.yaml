# yaml-language-server: $schema=../topology.schema.json
# Topic: storage
#
# The database of backup-never-tried, with a restore test every month. The test finds a broken
# backup before it is needed, so the same accidental deletion loses days of writes instead of years.
nines: 1
title: Backup with a monthly restore test
source: round  # values without their own source are round-number estimates

domains:
  cluster: {failures: {removal: {mttf: 5y, strike: {mode: removed}, counts_as: people}}}

components:
  users: {kind: client}
  db-[1..2]:
    kind: node
    domain: cluster
    failures:
      postgres: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
      removed:  {time_to_failure: never, time_to_repair: 0s, destroys_data: true, counts_as: people}
  backups:
    kind: node
    failures:
      empty: {mttf: 1y, time_to_repair: 4h, repair_starts: {once_down: db, or_after: inspection(every=30d)},
              source: {mttf: "derived: Veeam 2021, a vendor survey: 58 % of restores fail"}}

groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 100ms}
    detection: {heartbeat: {interval: 10s, misses: 3}}
    backup: {every: 1d, restore: 18h, by: backups,
             source: {restore: "GitLab, outage of 31 January 2017: 18 h to restore 300 GB"}}

services:
  shop: {from: users, through: db, workload: {reads: 300/s, writes: 50/s}}

# On purpose, this design misses the RPO: a backup can still break between two tests.
objectives: {availability: 99.9 %, rpo: 2d}
