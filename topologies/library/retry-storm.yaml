# yaml-language-server: $schema=../topology.schema.json
# Topic: capacity
#
# Four servers at 45 % utilisation, and a five-minute flash sale about once a month. Clients retry
# after a two-second timeout. The service stays down long after the load has returned to normal (a
# metastable failure): the queue is so long that every response arrives too late, and every timeout
# adds a retry. Compare with retry-budget, which limits retries.
#
# Sources: with a FIFO queue of length q, capacity C and client timeout T, the overload lasts (q - C
# T) / (C - demand). Bronson et al., "Metastable Failures in Distributed Systems", 2021.
nines: 1
title: Retry storm after a five-minute flash sale
source: round  # values without their own source are round-number estimates

components:
  users: {kind: client}
  api-[1..4]:
    kind: node
    capacity: 100/s
    failures: {crash: {mttf: 60d, mttr: 1min}}

groups:
  api:
    policy: active_active
    members: api-*
    overload: {gives_up_after: 2s, tries_again: 1}

services:
  orders:
    from: users
    through: api
    workload: {reads: 180/s}
    surges:
      flash-sale: {when: {mean: 30d}, load: 250 %, lasts: 5min}

# On purpose, this design misses the SLO.
objectives: {availability: 99.99 %}
