# yaml-language-server: $schema=../topology.schema.json
# Topic: storage
#
# Two sites, each with servers and a load balancer. The design looks fully redundant, but every
# server keeps its data on the same SAN: `depends_on: san` makes it a hidden single point of
# failure. Give each site its own storage array and compare.
#
# Sources: the array's repair time covers a technician bringing the spare part and checking the
# volumes.
nines: 1
title: Two sites that share one storage array
source: round  # values without their own source are round-number estimates

types:
  server:
    restart: 5min
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {time_to_failure: weibull(shape=1.2 mean=4y), time_to_repair: lognormal(mean=8h cv=0.8)}

domains:
  site-[1..2]: {failures: {power: {mttf: 5y, mttr: 3h}}}

components:
  users:      {kind: client}
  lb-[1..2]:  {kind: load_balancer, domain: {spread: [site-1, site-2]}, failures: {hardware: {afr: 20 %, mttr: 6h}}}
  web-[1..4]: {kind: node, type: server, domain: {spread: [site-1, site-2]}, depends_on: san}
  san:        {kind: storage, failures: {controller: {mttf: 10y, time_to_repair: lognormal(median=10h p95=24h)}}}

groups:
  edge: {policy: active_active, members: lb-*}
  web:  {policy: active_active, members: web-*}

services:
  site: {from: users, through: [edge, web]}

# On purpose, this design misses the SLO.
objectives: {availability: 99.99 %}
