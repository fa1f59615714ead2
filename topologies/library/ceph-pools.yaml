# yaml-language-server: $schema=../topology.schema.json
# Topic: storage
#
# A Ceph cluster of seven hosts with two pools. Volumes are on SSDs, with three replicas, of which
# requests need two (min_size). The archive is on hard disks, with four data and two parity chunks.
# With min_size, a double failure causes an outage instead of leaving new writes without redundancy.
# Both pools have their monitors on the same three hosts.
#
# Sources: Ceph documentation, "Pool, PG and CRUSH config reference": size 3, min_size 2. For an
# erasure-coded pool, min_size is the number of data chunks plus one (OSDMonitor.cc,
# prepare_pool_size). Requests that wait 20 s for a failed disk (osd_heartbeat_grace) are not
# modelled.
nines: 1
title: Ceph, a replicated pool on SSDs and a 4 + 2 pool on hard disks
source: round  # values without their own source are round-number estimates

components:
  machines: {kind: client}
  host-[1..7]: {mttf: 4y, mttr: 24h}
  osd-[1..14]: {part: ssd, disk_size: 4TB, runs_on: {hosts: host-*, moves: false}}
  part-[1..21]: {part: hard-disk, disk_size: 16TB, runs_on: {hosts: host-*, moves: false}}

groups:
  copies:
    policy: pool
    members: osd-*
    replicas: 3
    monitors: 3
    data: 10TB
    rebuild: 200MB/s
    backup: {every: 1d, restore: 2d}
  parts:
    policy: pool
    members: part-*
    parity: 2
    set_size: 6
    monitors: 3
    data: 120TB
    rebuild: 50MB/s
    restore: 14d

services:
  volumes: {from: machines, through: copies, workload: {reads: 400/s, writes: 100/s}}
  archive: {from: machines, through: parts}

objectives: {availability: 99.99 %}
