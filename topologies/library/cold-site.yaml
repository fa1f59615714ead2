# yaml-language-server: $schema=../topology.schema.json
# Topic: failover
#
# A data centre with a cold site for disaster recovery. Declaring a disaster takes 30 minutes, and
# the manual failover then takes most of a working day. The example shows how many nines an RTO of
# several hours gives, and that failback causes a second outage.
#
# Sources: Snedaker, "Business Continuity and Disaster Recovery Planning", 2013, chapter 6 (cold
# sites take hours to days to activate).
nines: 1
title: A data centre and a cold site
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  site-a: {kind: node, failures: {disaster: {effect: silent, mttf: 3y, time_to_repair: lognormal(median=12h p95=7d)}}}
  site-b: {kind: node, failures: {disaster: {effect: silent, mttf: 3y, time_to_repair: lognormal(median=12h p95=7d)}}}

groups:
  sites:
    policy: active_standby
    members: [site-a, site-b]
    dormancy: 20 %
    detection: {delay: {down: 30min}}
    automatic: 0 %
    manual_failover: lognormal(median=6h p95=14h)
    failback: manual
    failback_after: 7d
    failback_takes: 1h

services:
  business: {from: users, through: sites}

# On purpose, this design misses the RTO: one failover in five takes longer.
objectives: {rto: 8h}
