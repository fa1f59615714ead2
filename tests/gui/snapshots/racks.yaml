# Two racks, joined by switches; a group of groups; a database with a stream of its own.
nines: 1
title: Racks & links

domains:
  rack-a: {failures: {power: {mttf: 200d, mttr: 2h}}}
  rack-b: {}

components:
  users:    {kind: client}
  gate:     {kind: router, failures: {crash: {mttf: 300d, mttr: 20min}}}
  switch-a: {kind: switch, domain: rack-a}
  switch-b: {kind: switch, domain: rack-b, failures: {crash: {mttf: 250d, mttr: 1h}}}
  a-[1..2]: {kind: node, domain: rack-a, capacity: 60/s, failures: {crash: {mttf: 30d, mttr: 1h}}}
  b-[1..2]: {kind: node, domain: rack-b, capacity: 60/s, needs: <b>san, failures: {crash: {mttf: 30d, mttr: 1h}}}
  <b>san:   {kind: storage, domain: rack-b, failures: {disk: {mttf: 900d, mttr: 1d}}}
  원본:   {kind: node, domain: rack-a, failures: {crash: {mttf: 60d, mttr: 6h, destroys_data: true}}}
  사본:   {kind: node, domain: rack-b, failures: {crash: {mttf: 60d, mttr: 6h, destroys_data: true}}}

links:
  door:    {between: [users, gate]}
  up-a:    {between: [gate, switch-a], failures: {cut: {mttf: 200d, mttr: 3h}}}
  up-b:    {between: [gate, switch-b]}
  trunk:   {between: [switch-a, switch-b]}
  in-a:    {between: [switch-a, domain:rack-a]}
  in-b:    {between: [switch-b, domain:rack-b]}
  patch:   {between: [a-1, a-2]}

streams:
  copy: {to: 사본, from: 원본, mode: asynchronous, lag: 3s}

groups:
  leftside:  {policy: active_active, members: a-*}
  rightside: {policy: active_active, members: b-*}
  everybody: {policy: active_active, members: [leftside, rightside]}
  database:  {policy: primary_replica, members: [원본, 사본], replication: {mode: asynchronous}, detection: heartbeat, takeover: 20s}

services:
  shop: {from: users, through: [everybody, database], workload: {reads: 90/s, writes: 10/s}}

objectives: {availability: 99.9 %, rto: 10min, rpo: 0 writes}

layout:
  users: [0, 0]
  gate: [130, 0]
  switch-a: [300, -100]
  switch-b: [300, 150]
  a-1: [450, -160]
  a-2: [600, -160]
  b-1: [450, 120]
  b-2: [600, 120]
  <b>san: [600, 260]
  원본: [750, -100]
  사본: [750, 150]
