# yaml-language-server: $schema=../topology.schema.json
# Topic: operations
#
# Ten web servers, of which six must be healthy. Every Tuesday a chaos experiment kills up to half
# of them for ten minutes. The service usually survives, but each failed experiment is an outage
# that would not have happened otherwise. `nines run chaos-experiment --experiment kill-some`
# performs the experiment once per simulation run.
#
# Sources: Chaos Mesh, `PodChaos`, mode `random-max-percent`: every whole percentage up to the limit
# is equally likely, and the number of pods is rounded up (since 2.2).
nines: 1
title: Weekly chaos experiment
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  web-[1..10]:
    kind: node
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}

groups:
  web: {policy: active_active, members: web-*, min_healthy: 6}

services:
  shop: {from: users, through: web, workload: {reads: 500/s}}

experiments:
  kill-some:
    of: web
    when: {every: 1week, days: tue, hours: 10:00-16:00}
    victims: up to 50 %
    for: 10min

# On purpose, this design misses the hypothesis of its experiment.
objectives: {availability: 99.9 %}
