nines: 1
title: Counters that are open by day
components:
  users: {kind: client}
  desk-[1..2]: {kind: node, capacity: 12/min, failures: {jam: {mttf: 20d, mttr: 5h}}, cost: {buy: 730 GBP, run: 1 GBP/month}}
  till: {kind: node, failures: {dead: {mttf: 50d, mttr: 3h}}, cost: {run: 5 GBP/month}}
groups:
  desks: {policy: active_active, members: desk-*}
  tills: {policy: active_active, members: till}
services:
  sales: {from: users, through: [desks, tills], workload: {reads: 10/min}, serves_at_least: 70 %}
faults: [{at: 3d, component: till, for: 2h}]
objectives: {availability: 99.4 %, service_hours: {hours: 08:00-18:00, days: mon-sat}, rto: 12h}
