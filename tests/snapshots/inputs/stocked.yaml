nines: 1
components:
  users: {kind: client}
  box-[1..3]: {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}
groups:
  web: {policy: active_active, members: box-1}
  stock: {policy: cache, members: box-2, hit_ratio: 90 %}
  data: {policy: active_active, members: box-3}
services:
  shop: {from: users, through: [web, stock, data], workload: {reads: 400/s, writes: 5/s}}
