# yaml-language-server: $schema=../topology.schema.json
# Topic: capacity
#
# A web shop that grows by 2 % per month gets five times its normal load on one Friday in November.
# Its servers are sized for twice the normal load. The yearly figures look good, but the shop is
# overloaded on its most important day. Change the number of servers, and watch the failed requests
# and the utilisation with one server down.
nines: 1
title: Web shop on Black Friday
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  web-[1..6]:
    kind: node
    capacity: 100/s
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

groups:
  web: {policy: active_active, members: web-*}

services:
  shop:
    from: users
    through: web
    workload: {reads: 250/s}
    profile:
      night: {hours: 23:00-07:00, load: 20 %}
    growth: 2 %
    surges:
      black-friday: {when: {at: 7832h}, load: 500 %, lasts: 15h}   # day 327, from 08:00

# On purpose, this design misses the SLO, through the requests that fail on that day.
objectives: {availability: 99.9 %}
