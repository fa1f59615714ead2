# yaml-language-server: $schema=../topology.schema.json
# Topic: cloud
#
# Object storage that is replicated to a second region, as with Amazon S3. Data loss within a region
# is negligible, so the remaining risk is losing the whole region. In that case the last few minutes
# of writes are lost (the recovery point), and an operator must decide to fail over to the other
# region.
#
# Sources: Amazon S3 User Guide, "Replicating objects": most objects replicate within 15 minutes.
# The distribution of the lag is an assumption.
nines: 1
title: Object storage with cross-region replication
source: round  # values without their own source are round-number estimates

components:
  application: {kind: client}
  region-[1..2]:
    kind: node
    failures:
      outage: {effect: silent, availability: 99.9 %, mttr: 1h,
               source: {availability: "Amazon S3, Service Level Agreement: 99.9 %, a commitment, not a measurement"}}
      lost:   {effect: silent, mttf: 200y, mttr: 30d, destroys_data: true}

groups:
  bucket:
    policy: primary_replica
    members: region-*
    replication: {lag: lognormal(median=1min p95=8min), data: 100TB, resync: 1GB/s}
    detection: {delay: {down: 5min}}
    automatic: 0 %
    manual_failover: lognormal(median=1h p95=4h)
    reads: any
    backup: {every: 7d, restore: 2d}

services:
  objects: {from: application, through: bucket, workload: {reads: 100/s, writes: 10/s}}

# On purpose, this design misses the SLO and the RPO: the failover is slow, and some objects
# replicate late.
objectives: {availability: 99.99 %, rpo: 15min}
