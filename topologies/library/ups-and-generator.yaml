# yaml-language-server: $schema=../topology.schema.json
# Topic: networks
#
# A server room on mains power, with a UPS and a diesel generator. The battery lasts ten minutes,
# which bridges the start of the generator. The room loses power if the generator fails to start,
# breaks down while it runs, or runs out of fuel after 48 hours. The UPS is a single point of
# failure, and so is the mains once the fuel is gone. To see what the generator is worth, try
# `--without generator`.
#
# Sources: the mains and the UPS have the values of the parts mains-us and ups.
nines: 1
title: Mains power with a UPS and a generator
source: round  # values without their own source are round-number estimates

domains:
  ups:
    depends_on: power
    ride_through: 10min  # battery runtime
    failures:
      breakdown: {mttf: 107y, mttr: 2h, source: "US Army, TM 5-698-5, 2006, item E39-200"}

components:
  users: {kind: client}
  mains:
    kind: node
    failures:
      outage: {mttf: 270d, mttr: 4.5h, source: "US EIA, Electric Power Annual, means of 2023"}
  generator:
    kind: node
    depends_on: mains
    ride_through: 48h    # fuel
    failures:
      breakdown: {mttf: 1100h, mttr: 18h,
                  source: {mttf: "NREL, REopt: default mean running time to failure"}}
  server: {kind: node, domain: ups, restart: 5min, failures: {}}

groups:
  power:
    policy: active_standby
    members: [mains, generator]
    dormancy: 0 %        # the generator wears only while it runs
    fails_on_demand: 0.94 %
    detection: perfect
    failover: 15s        # start and transfer
    failback: automatic
    source: {fails_on_demand: "NREL, REopt: default probability of a failure to start"}
  app: {policy: active_active, members: server}

services:
  site: {from: users, through: app}
