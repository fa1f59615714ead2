# yaml-language-server: $schema=../topology.schema.json
# Topic: quorum
#
# A Galera cluster of three MariaDB servers, all of which accept writes. Each crash stops writes for
# six seconds, until the others expel the node. The quorum is a majority of the last known members,
# so a second crash stops the cluster until that node returns or an operator bootstraps it. A node
# that was down for longer than the gcache lasts needs a full state transfer (SST).
#
# Sources: MariaDB documentation: wsrep_provider_options (evs.suspect_timeout 5 s), IST and the
# GCache. Not modelled: the pauses when a node rejoins or restarts within seconds.
nines: 1
title: Galera cluster with three nodes
source: round  # values without their own source are round-number estimates

components:
  application: {kind: client}
  db-[1..3]:
    kind: node
    restart: 3s
    failures:
      mariadb:  {mttf: 120d, mttr: 5min}
      hardware: {effect: silent, mttf: 4y, mttr: 8h}

groups:
  db:
    policy: quorum
    members: db-*
    dynamic_quorum: {galera: {expel_after: 6.2s, source: "measured with Galera 26.4.23: 6.0 to 6.5 s"}}
    recovery: 30min        # an operator bootstraps a new primary component
    replication:
      log_retention: 1h    # gcache.size divided by the write rate
      data: 200GB
      resync: 100MB/s

services:
  orders: {from: application, through: db, workload: {reads: 400/s, writes: 50/s}}

objectives: {availability: 99.99 %}
