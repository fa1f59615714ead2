nines: 1
title: Servers that are rented by the hour
components:
  users: {kind: client}
  web-[1..4]: {kind: node, capacity: 40/s, failures: {crash: {time_to_failure: weibull(shape=2 mean=3d), mttr: 1h}}, cost: {run: 1 EUR/h}}
groups: {web: {policy: active_active, members: web-*, scaling: {least: 1, start: 2min}}}
services: {shop: {from: users, through: web, workload: {reads: 50/s}, profile: {day: {hours: 08:00-20:00, load: 180 %}}}}
