nines: 1
title: One queue for two shops that grow
components:
  users: {kind: client}
  mq: {kind: node, failures: {crash: {mttf: 50d, mttr: 1h}}, cost: {run: 2 EUR/d}}
  store: {kind: node, failures: {crash: {mttf: 90d, mttr: 1h}}, cost: {run: 3 EUR/d}}
groups:
  jobs: {policy: queue, members: mq, drains: 50/s}
  stores: {policy: active_active, members: store}
services:
  orders: {from: users, through: [jobs, stores], workload: {writes: 30/s}, growth: 1 %}
  returns: {from: users, through: [jobs, stores], workload: {writes: 10/s}, growth: 1 %}
