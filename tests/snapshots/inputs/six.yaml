nines: 1
title: A platform of six services in two zones
domains:
  zone-[1..2]: {part: zone}
  office: {}
types:
  app:
    part: virtual-machine
    capacity: 200/s
    failures: {crash: {mttf: 60d, mttr: 5min, source: round}}
components:
  users:       {kind: client}
  lb-[1..2]:   {kind: load_balancer, part: load-balancer-appliance, domain: {spread: [zone-1, zone-2]}}
  web-[1..6]:  {kind: node, type: app, domain: {spread: [zone-1, zone-2]}}
  api-[1..2]:  {kind: node, type: app, domain: {spread: [zone-1, zone-2]}}
  find-[1..2]: {kind: node, type: app, domain: zone-1}
  pay:         {kind: node, part: rds-standby}
  stats:       {kind: node, part: server-x86, domain: office}
  mail-[1..2]: {kind: node, type: app, domain: {spread: [zone-1, zone-2]}}
groups:
  edge:   {policy: active_standby, members: lb-*}
  web:    {policy: active_active, members: web-*}
  api:    {policy: active_active, members: api-*}
  find:   {policy: active_active, members: find-*}
  ledger: {policy: active_active, members: pay}
  books:  {policy: active_active, members: stats}
  mail:   {policy: active_standby, members: mail-*, detection: {heartbeat: {interval: 10s}}, takeover: 1min}
services:
  shop:     {from: users, through: [edge, web], workload: {reads: 850/s}, objectives: {requests: 99.999 %}}
  api:      {from: users, through: [edge, api]}
  search:   {from: users, through: [edge, find]}
  checkout: {from: users, through: [edge, ledger], objectives: {rto: 1min}}
  reports:  {from: users, through: books, objectives: {availability: 99 %}}
  mail:     {from: users, through: mail}
objectives: {availability: 99.99 %}
