# Two services, written in several styles; places are written for all.
nines: 1
title: "A shop of <b>two</b> halls & 서울"

types:
  server:
    capacity: 100/s
    failures: {software: {mttf: 20d, mttr: 30min}, fire: {effect: silent, mttf: 400d, time_to_repair: by(ops 4h)}}

components:
  users:      {kind: client}          # who buys
  # the front
  web-[1..4]: {kind: node, type: server, domain: hall-a}
  api-1:
    kind: node
    type: server
    domain: hall-b
    failures:
      leak: {mttf: 60d, mttr: 2h}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 50d, mttr: 3h, destroys_data: true}}, cost: {buy: 4000 EUR}}

domains:
  hall-a: {failures: {power: {mttf: 300d, mttr: 3h}}}
  hall-b: {in: 서울}
  서울: {}

groups:
  webshop:  {policy: active_active, members: web-*, need: 2, detection: {health_check: {interval: 2s}}}
  partners: {policy: active_active, members: [api-1]}
  database: {policy: primary_replica, members: [db-1, db-2], replication: {lag: 2s}, detection: heartbeat, takeover: 30s}

services:
  shop: {from: users, through: [webshop, database], workload: {reads: 150/s, writes: 10/s}}
  api:  {from: users, through: [partners, database], workload: {reads: 20/s}}

crews: {ops: {size: 1}}
work: {patches: {of: webshop, when: {every: 30d}, takes: 15min}}
objectives: {availability: 99.7 %, rto: 4h, rpo: 100 writes}

layout:
  users: [0, 100]
  web-1: [200, 0]
  web-2: [200, 110]
  web-3: [330, 0]
  web-4: [330, 110]
  api-1: [180, 260]
  db-1: [500, 50]
  db-2: [500, 200]
