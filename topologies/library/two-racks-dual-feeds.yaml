# yaml-language-server: $schema=../topology.schema.json
# Topic: networks
#
# Like two-racks-shared-power, but with a second power feed. Each rack stays up on either feed
# (`depends_on_any`); nothing else has changed. Only overlapping failures now cause an outage, such
# as both databases, or one database and the other's rack.
nines: 1
title: Redundant paths in two racks, each with two power feeds
source: round  # values without their own source are round-number estimates

types:
  cable:    {failures: {cut: {mttf: 20y, mttr: 4h}}}
  device:
    failures:
      hardware: {afr: 5 %, mttr: 4h,
                 source: {afr: "Gill, Jain, Nagappan, SIGCOMM 2011: about 5 % of top-of-rack switches a year"}}
  provider: {failures: {outage: {mttf: 1y, mttr: 2h}}}
  server:
    restart: 4min                       # boot time after a repair or a power failure
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {time_to_failure: weibull(shape=1.2 mean=4y), time_to_repair: lognormal(mean=8h cv=0.8)}

domains:
  feed-1: {failures: {power: {mttf: 3y, mttr: 2h}}}
  feed-2: {failures: {power: {mttf: 3y, mttr: 2h}}}
  rack-a: {depends_on_any: [feed-1, feed-2], failures: {breaker: {mttf: 10y, mttr: 3h}}}
  rack-b: {depends_on_any: [feed-1, feed-2], failures: {breaker: {mttf: 10y, mttr: 3h}}}

components:
  users: {kind: client}
  isp-[1..2]:    {kind: internet, type: provider}
  router-[1..2]: {kind: router, type: device, domain: {spread: [rack-a, rack-b]}}
  fw-[1..2]:     {kind: firewall, type: device, domain: {spread: [rack-a, rack-b]}}
  switch-[1..2]: {kind: switch, type: device, domain: {spread: [rack-a, rack-b]}}
  web-[1..4]:    {kind: node, type: server, domain: {spread: [rack-a, rack-b]}}
  db-[1..2]:     {kind: node, type: server, domain: {spread: [rack-a, rack-b]}}

links:
  access-1: {between: [users, isp-1]}
  access-2: {between: [users, isp-2]}
  wan-1:    {type: cable, between: [isp-1, router-1]}
  wan-2:    {type: cable, between: [isp-2, router-2]}
  cross-r:  {type: cable, between: [router-1, router-2]}
  r-fw-1:   {type: cable, between: [router-1, fw-1]}
  r-fw-2:   {type: cable, between: [router-2, fw-2]}
  cross-fw: {type: cable, between: [fw-1, fw-2]}
  fw-sw-1:  {type: cable, between: [fw-1, switch-1]}
  fw-sw-2:  {type: cable, between: [fw-2, switch-2]}
  trunk:    {type: cable, between: [switch-1, switch-2]}
  web-a:    {type: cable, between: [switch-1, web-*]}
  web-b:    {type: cable, between: [switch-2, web-*]}
  db-a:     {type: cable, between: [switch-1, db-*]}
  db-b:     {type: cable, between: [switch-2, db-*]}

groups:
  web: {policy: active_active, members: web-*, min_healthy: 2, detection: perfect}
  db:  {policy: active_standby, members: db-*, detection: perfect, failover: 0s}

services:
  shop: {from: users, through: [web, db]}

objectives: {availability: 99.95 %}
