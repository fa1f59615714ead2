# Two places are written, the others stand in rows below; a queue holds what the base cannot take.
nines: 1
title: 둘
components:
  users: {kind: client}
  web-[1..9]: {kind: node, capacity: 10/s}
  broker: {kind: node}
  base: {kind: node, failures: {crash: {mttf: 10d, time_to_repair: by(ops 9h)}}}
groups:
  webshop: {policy: active_active, members: web-*, need: 2}
  waiting: {policy: queue, members: broker, drains: 50/s, size: 1e5 writes}
  storage: {policy: active_active, members: base}
services:
  shop: {from: users, through: [webshop, waiting, storage], workload: {writes: 20/s}}
crews: {ops: {size: 1, response: 1h}}
layout: {users: [-100, 20], web-2: [60.4, -20]}
