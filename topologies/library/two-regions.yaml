# yaml-language-server: $schema=../topology.schema.json
# Topic: cloud
#
# Two regions with two availability zones each. Every zone has a cluster of two servers and a
# database. The service is up as long as a cluster and a database are reachable. The example shows
# nested groups: servers form clusters, and the clusters form one group. Database replication is
# assumed to be perfect.
#
# Sources: the public incident histories of cloud providers show a whole region failing about once
# every several years.
nines: 1
title: Two regions with two zones each
source: round  # values without their own source are round-number estimates

types:
  server:
    restart: 3min
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {mttf: 4y, time_to_repair: lognormal(mean=1h cv=1)}
  link: {failures: {cut: {mttf: 2y, mttr: 3h}}}

domains:
  region-[1..2]: {failures: {outage: {mttf: 8y, time_to_repair: lognormal(median=2h p95=12h)}}}
  zone-1a: {in: region-1, failures: {outage: {mttf: 2y, time_to_repair: lognormal(median=1h p95=8h)}}}
  zone-1b: {in: region-1, failures: {outage: {mttf: 2y, time_to_repair: lognormal(median=1h p95=8h)}}}
  zone-2a: {in: region-2, failures: {outage: {mttf: 2y, time_to_repair: lognormal(median=1h p95=8h)}}}
  zone-2b: {in: region-2, failures: {outage: {mttf: 2y, time_to_repair: lognormal(median=1h p95=8h)}}}

components:
  users: {kind: client}
  internet: {kind: internet, failures: {}}  # its outages are no part of the SLO
  gw-1a: {kind: router, domain: zone-1a}
  gw-1b: {kind: router, domain: zone-1b}
  gw-2a: {kind: router, domain: zone-2a}
  gw-2b: {kind: router, domain: zone-2b}
  app-1a-[1..2]: {kind: node, type: server, domain: zone-1a}
  app-1b-[1..2]: {kind: node, type: server, domain: zone-1b}
  app-2a-[1..2]: {kind: node, type: server, domain: zone-2a}
  app-2b-[1..2]: {kind: node, type: server, domain: zone-2b}
  db-1a: {kind: node, type: server, domain: zone-1a}
  db-1b: {kind: node, type: server, domain: zone-1b}
  db-2a: {kind: node, type: server, domain: zone-2a}
  db-2b: {kind: node, type: server, domain: zone-2b}

links:
  access: {between: [users, internet]}
  net-1a: {type: link, between: [internet, gw-1a]}
  net-1b: {type: link, between: [internet, gw-1b]}
  net-2a: {type: link, between: [internet, gw-2a]}
  net-2b: {type: link, between: [internet, gw-2b]}
  metro-1: {type: link, between: [gw-1a, gw-1b]}
  metro-2: {type: link, between: [gw-2a, gw-2b]}
  in-1a: {between: [gw-1a, domain:zone-1a]}
  in-1b: {between: [gw-1b, domain:zone-1b]}
  in-2a: {between: [gw-2a, domain:zone-2a]}
  in-2b: {between: [gw-2b, domain:zone-2b]}

groups:
  cluster-1a: {policy: active_active, members: app-1a-*}
  cluster-1b: {policy: active_active, members: app-1b-*}
  cluster-2a: {policy: active_active, members: app-2a-*}
  cluster-2b: {policy: active_active, members: app-2b-*}
  apps: {policy: active_active, members: [cluster-1a, cluster-1b, cluster-2a, cluster-2b]}
  dbs:  {policy: active_active, members: [db-1a, db-1b, db-2a, db-2b]}

services:
  app: {from: users, through: [apps, dbs]}

objectives: {availability: 99.99 %}
