# yaml-language-server: $schema=../topology.schema.json
# Topic: storage
#
# A database with a replica, and a nightly backup on a NAS in the same building. The backup saves
# the data after an accidental deletion. A fire destroys the NAS too, and ransomware encrypts it, so
# both lose everything. Compare with backup-3-2-1.
nines: 1
title: Backup in the same building
source: round  # values without their own source are round-number estimates

domains:
  building: {failures: {fire: {mttf: 100y, mttr: 7d, destroys_data: true}}}
  network:  {failures: {ransomware: {mttf: 25y, mttr: 2d, destroys_data: true}}}  # all that is online
  database: {failures: {deletion: {mttf: 10y, mttr: 1h, destroys_data: true, counts_as: people}}}

components:
  staff: {kind: client}
  db-[1..2]:
    kind: node
    domain: [building, network, database]
    failures: {hardware: {effect: silent, mttf: 2y, mttr: 8h}}
  nas: {kind: storage, domain: [building, network]}

groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 200ms}
    detection: {heartbeat: {interval: 10s, misses: 3}}
    backups:
      nightly: {every: 1d, ship: 2h, restore: 4h, by: nas}

services:
  erp: {from: staff, through: db, workload: {reads: 45/s, writes: 5/s}}

# On purpose, this design misses the RPO, in a fire and with ransomware.
objectives: {rpo: 8d}
