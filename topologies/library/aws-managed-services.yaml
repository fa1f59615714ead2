# yaml-language-server: $schema=../topology.schema.json
# Topic: cloud
#
# A SaaS application on AWS in three availability zones, with an Application Load Balancer (ALB),
# six application instances, ElastiCache and RDS Multi-AZ. Checkout also needs SQS and a third-party
# payment API. The design recovers from the loss of any instance or zone. The region, the ALB, SQS
# and the payment API remain single points of failure, and the payment API causes most of the
# checkout downtime. Deployments and autoscaling are not modelled: see weekly-releases and
# aws-auto-scaling.
#
# Sources: `part` takes values from the built-in catalogue (`nines sources --parts`). Values marked
# "guess" are assumptions, not AWS data. Replace them with your own measurements.
nines: 1
title: SaaS on AWS managed services in three availability zones
source: "guess: assumed for this example"

types:
  instance:  # failure rate from the catalogue; AWS replaces a failed instance automatically
    part: virtual-machine
    failures:
      outage: {mttr: 15min, source: "guess: assumed time to replace an instance"}

domains:
  region:    {part: cloud-region}
  az-[1..3]: {part: zone, in: region}

components:
  users: {kind: client}
  # A regional managed service is one component, because its redundancy is internal to AWS.
  alb: {kind: load_balancer, domain: region, failures: {outage: {mttf: 5y, mttr: 30min}}}
  sqs: {kind: node, domain: region, failures: {outage: {mttf: 3y, mttr: 1h}}}
  payment-api: {kind: node, failures: {outage: {mttf: 90d, mttr: 45min}}}
  app-[1..6]:
    kind: node
    type: instance
    capacity: 100/s
    domain: {spread: [az-1, az-2, az-3]}
  cache-[1..3]: {kind: node, type: instance, domain: {spread: [az-1, az-2, az-3]}}
  # Two RDS instances, so that a zone outage triggers a failover. For a simpler model, use one
  # component with `part: rds-standby`, which is down only during failovers.
  rds-[1..2]: {kind: node, type: instance, domain: {spread: [az-1, az-2]}}

groups:
  edge: {policy: active_active, members: alb}
  app:
    policy: active_active
    members: app-*
    min_healthy: 3  # enough for the 295 requests/s below
    detection: {health_check: {interval: 10s, timeout: 5s, fall: 2, rise: 3}}
  elasticache: {policy: cache, members: cache-*, hit_ratio: 90 %, warm_up: 10min}
  rds:
    policy: primary_replica
    members: rds-*
    # Without degrade_after, a standby failure would block writes until the standby is repaired.
    replication: {mode: synchronous, degrade_after: 10s}
    detection: perfect  # the failover time includes detection
    failover: 90s (60s..120s)
    source: {failover: "derived: the failover time of rds-standby in the parts catalogue"}

services:
  site:
    from: users
    through: [edge, app, elasticache, rds]
    workload: {reads: 270/s, writes: 20/s}
  checkout:
    from: users
    through: [edge, app, rds]
    depends_on: [sqs, payment-api]
    workload: {writes: 5/s}

# SLO, RTO and RPO
# On purpose, this design misses the RTO: an outage of any of those four can last for hours.
objectives: {availability: 99.95 %, rto: 1h, rpo: 1min}
