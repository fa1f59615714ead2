# yaml-language-server: $schema=../topology.schema.json
# Topic: storage
#
# A ZFS pool of two RAID-Z2 vdevs with six disks each. ZFS stripes the data over the vdevs, so the
# pool is lost when three disks of one vdev are lost at once, as in RAID 60. That is very rare if
# disks fail independently. The server causes almost all of the downtime.
#
# Sources: zpoolconcepts(7). The resilver time assumes 10 TB of data per disk at about 100 MB/s.
# An unreadable block costs ZFS a file, not the pool.
nines: 1
title: ZFS pool with two RAID-Z2 vdevs
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  disk-[1..12]:
    kind: volume
    failures:
      dead: {afr: 1.4 %, mttr: 24h, destroys_data: true,  # mttr: until the disk is swapped
             source: {afr: "Backblaze, Drive Stats for 2025"}}
  server: {kind: node, depends_on: tank, failures: {hardware: {mttf: 4y, mttr: 8h}}}

groups:
  tank:
    policy: raid
    parity: 2      # raidz2 vdevs; for mirrors, level: 10
    set_size: 6    # disks per vdev
    members: disk-*
    rebuild: 28h   # resilver
    restore: 3d
  nas: {policy: active_active, members: server}

services:
  pool:  {from: users, through: tank}
  share: {from: users, through: nas}
