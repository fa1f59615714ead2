# yaml-language-server: $schema=../topology.schema.json
# Topic: cloud
#
# Three replicas of a service on worker nodes in three availability zones; two must be healthy. The
# service survives a zone outage. But every few years a bad configuration hits workers in all zones
# at once, and spreading across zones does not help against this common-cause failure. Set its
# `probability` to 0.1 % to see how much downtime it causes.
#
# Sources: Gunawi et al., "Why does the cloud stop computing? Lessons from hundreds of service
# outages" (SoCC 2016), found that common causes outweigh independent failures in replicated cloud
# services.
nines: 1
title: Three replicas on worker nodes in three zones
source: round  # values without their own source are round-number estimates

domains:
  region:
    failures:
      bad-config: {mttf: 5y, strike: {mode: misconfigured, probability: 80 %}}
  zone-[1..3]: {in: region, failures: {outage: {mttf: 2y, time_to_repair: lognormal(median=1h p95=8h)}}}

components:
  users: {kind: client}
  lb:    {kind: load_balancer, failures: {}}  # managed by the provider, spans all zones
  worker-[1..3]:
    kind: node
    domain: {spread: [zone-1, zone-2, zone-3]}
    restart: 2min
    failures:
      crash: {mttf: 90d, mttr: 3min}
      hardware: {mttf: 3y, time_to_repair: lognormal(mean=30min cv=1)}     # replaced by another machine
      misconfigured: {time_to_failure: never, time_to_repair: lognormal(median=40min p95=3h)}

groups:
  edge:     {policy: active_active, members: lb}
  replicas: {policy: active_active, members: worker-*, min_healthy: 2}

services:
  api: {from: users, through: [edge, replicas]}

objectives: {availability: 99.95 %}
