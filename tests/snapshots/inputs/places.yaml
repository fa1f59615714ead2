nines: 1
domains:
  hall: {}
  row-[1..2]: {in: hal}
components:
  users: {kind: client}
  web-[1..3]: {kind: node, domain: {spread: [row-1, row-3]}, failures: {crash: {mttf: 9d, mttr: 1h, repair_starts: {needs: web-1}}}}
  db-[1..2]: {kind: node, capacity: 9/s, needs: [dbb, users], failures: {disk: {mttf: 9d, time_to_repair: by(opps 1h), repair: {crew: ops}}, mute: {mttf: 9d, mttr: 1h, effect: mute}}}
  pod-[1..2]: {kind: node, runs_on: {hosts: web-1, scheduler: wb}}
  job: {kind: node, runs_on: {hosts: [web-2, nas], moves: false, reattach: 1h, first_host: web-3}}
  nas: {kind: storage, capacity: 5/s}
streams:
  copy: {to: web-1}
  again: {to: db-2, from: db-3}
  twice: {to: db-2}
groups:
  web: {policy: active_active, members: wbe-*, sessions: {copies: 5}}
  db: {policy: primary_replica, members: db-*, replication: {lag: 1s}, witness: db3, sessions: {store: db}}
  mirror: {policy: active_standby, members: db-*}
  nodes: {policy: active_active, members: [db, job], budget: {min_available: x}}
  jobs: {policy: queue, members: pod-1, drains: 5/s}
  fast: {policy: cache, members: pod-2, hit_ratio: 50 %}
services:
  shop: {from: users, through: [web, jobs], workload: {reads: 5/s, session_length: 1h}}
  mail: {from: users, through: [web, {any: [db, mirror]}], workload: {reads: 5/s, sessions: 9}, needs: fast}
  post: {from: users, through: [jobs, db], reads: [jobs, web], workload: {reads: 5/s, writes: 5/s}, profile: {a: {hours: 08:00-12:00, load: 50 %}, b: {hours: 11:00-13:00, days: tue-wed, load: 0 %}}}
objectives: {rpo: 5 writes, maintenance: {days: sun}}
crews: {ops: {size: 1, discipline: random, response: 1min}}
work: {move: {of: jobs, when: {every: 9d}, takes: 1h}, patch: {of: fast, when: {mean: 9d, hours: 01:00-02:00}, takes: 1h, at_a_time: 2, rolling: {max_surge: 1}, steps: [{members: 2, pause: 1h}, {members: 1, pause: 1h}]}}
