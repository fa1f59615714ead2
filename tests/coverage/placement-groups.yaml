# One placement group of each of two Ceph pools: long outages that plain runs rarely see.
nines: 1
title: Ceph, one placement group with three replicas or 4+2
source: round  # values without their own source are round-number estimates

types:
  osd:
    failures:
      daemon: {mttf: 60d, mttr: 1min}
      disk:   {effect: silent, afr: 3 %, mttr: 10min, destroys_data: true,
               source: {afr: "Schroeder and Gibson, FAST 2007: 2 to 4 % a year",
                        mttr: "Ceph documentation, Monitor/OSD interaction: mon_osd_down_out_interval 600 s"}}

components:
  machines: {kind: client}
  osd-[1..3]:  {kind: node, type: osd}
  part-[1..6]: {kind: node, type: osd}

groups:
  copies:
    policy: quorum
    members: osd-*
    election: none
    write_quorum: 2
    read_quorum: 2
    replication: {data: 2TB, resync: 100MB/s}
    backup: {every: 1d, restore: 2d}
  parts:
    policy: raid
    members: part-*
    parity: 2
    min_healthy: 5
    rebuild: 6h
    restore: 2d

services:
  volumes: {from: machines, through: copies, workload: {reads: 400/s, writes: 100/s}}
  archive: {from: machines, through: parts}

objectives: {availability: 99.99 %}
