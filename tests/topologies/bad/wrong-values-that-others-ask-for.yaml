nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 90d, time_to_repair: by(ops 1h)}}}
  cache-1: {kind: node}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {mode: 7}
    mistakes: {share: 1 %, strikes: 7, takes: 1h}
  cache: {policy: cache, members: cache-1, hit_ratio: 90 %}
  pair: {policy: active_standby, witness: nobody}
streams:
  second: {to: db-2}
services:
  shop: {from: users, writes: [cache, db], workload: {reads: 9/s, writes: 1/s}}
crews: {ops: {}}
alerts:
  down: {watches: db-*, calls: ops, scrape: 7, timeout: 5s}
