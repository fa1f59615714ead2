--- # multi_primary-30-633
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: [d-1, d-2], type: server, failures: {x-3: {afr: 5 %, time_to_repair: uniform(1min 2h), replaced: {after: 20d, takes: lognormal(median=1h p95=4h)}}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair: {crew: ops}}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, reads: a}, u: {from: users, through: c, workload: {reads: 20/s}, profile: {x-1: {days: wed, load: 50 %}}}, t: {from: users, through: a, workload: {reads: 50/s}, reads: a, serves_at_least: 50 %}}
crews: {ops: {discipline: priority, diagnosis: 1h, size: 2}, others: {response: 10min}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-1, c-*]}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}, age: 0s}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, counts_as: 1}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash, counts_as: f}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: by(ops 5min)}}}
--- # active_standby-30-316
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, needs: san, capacity: 40/s, domain: [d-1, d-2]}, san: {kind: storage, failures: {f: {mttf: 400h, repair_starts: {}, time_to_repair: weibull(shape=1.5 mean=300h)}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, age: 1s}}
groups: {a: {policy: active_standby, members: a-*, active: 2, sessions: {copies: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, downtime_cost: 90 USD/month, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {patches: {of: a, when: {every: 5d}, takes: 20min, at_a_time: 2, steps: [{members: 50 %, pause: 10min}], waits: true}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
costs: {lost_write: 4000 USD}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], failures: {x-2: {afr: 50 %, mttr: 100h, replaced: {after: 2h, takes: hours(mon-fri@08:00-18:00=15min else=1h)}, repair: {crew: ops, priority: 3}}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
experiments: {x-1: {of: a, when: {at: 20d, day: tue, hours: 08:00-18:00}, victims: all, for: 10min, effect: errors, serves: 1 %}}
--- # quorum-30-52
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, runs_on: {hosts: w-*, evicted_after: 10min}, domain: {spread: [d-1, d-2]}, needs_any: domain:d-1, type: server, capacity: 60/s}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}}
groups: {a: {policy: quorum, members: a-*}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {at: 2h}, load: 150 %, lasts: uniform(1min 2h)}}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, replaced: {after: 20d, takes: hours(mon-fri@08:00-18:00=15min else=1h)}, renews: true}}}}
crews: {ops: {size: 2, notices_after: uniform(1min 2h)}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), counts_as: f, time_to_repair: by( ops lognormal(median=1h p95=4h))}}}}
alerts: {down: {watches: s, calls: ops}}
--- # primary_replica-30-833
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttr: 2h, repair: {crew: ops, priority: 2}, afr: 50 %}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, cost: {run: 4 USD/h}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, replaced: {after: 20d, takes: exponential(mean=2h), cost: 4000 USD}}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {}, sessions: {copies: 2}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, writes: a}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
objectives: {availability: 50 %, rto: 2h, rpo: 0 writes, service_hours: {hours: 22:00-06:00}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
experiments: {x-1: {of: a, when: {mean: 2h}, for: 30h, serves: 0 %}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
--- # pause_minority-30-1417
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, runs_on: {hosts: w-*, scheduler: hosts}, restart: uniform(1min 2h), capacity: 60/s, domain: {spread: [d-1, d-2]}, type: server}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_starts: {once_down: domain:d-2}}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*}, c: {policy: quorum, members: c-*, needs: c-1}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, growth: 50 %}}
types: {x-2: {failures: {x-1: {afr: 5 %, mttr: 400h, degraded: 90 %, renews: false, counts_as: all}}, needs: a-3, needs_any: a-2, capacity: 30/s, maxconn: 1, room: {cpu: 3, memory: 1kB}, in: users, delay: 20d, domain: users}, server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # active_active-30-1575
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, type: server, age: 1s, capacity: 60/s, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, replaced: {after: 30h, takes: uniform(1min 2h)}}}, runs_on: {hosts: [w-3, w-1]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, mistakes: {share: 90 %, takes: by(ops 20min)}, scaling: {target: 80 %, start: exponential(mean=2h)}}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
crews: {others: {response: 10min}, ops: {discipline: preemptive, diagnosis: 1h}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors, replaced: {after: 30h, takes: exponential(mean=2h), cost: 4000 USD}}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
--- # queue-30-978
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true, counts_as: all, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, renews: true}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, capacity: 40/s}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, age: 1s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, age: 0s}}
groups: {a: {policy: queue, members: a-*, drains: 100/s, need: 2}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
types: {x-2: {failures: {x-1: {afr: 50 %, strike: {mode: 50 %, probability: 100 %}, replaced: {after: 20d, takes: hours(mon-fri@08:00-18:00=15min else=1h)}, effect: crash}}, age: 1s, capacity: 100/s, forwards: false, room: {components: 3}, between: a-2}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min, size: 2}}
--- # multi_primary-30-930
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, capacity: 40/s, needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, sessions: sticky, scaling: {least: 3, most: 3, start: uniform(1min 2h), by: use, metrics: 30s, every: 30s, schedule: {x-1: {days: sat-sun, least: 1}}}, overload: {gives_up_after: 2h, tries_again: 0}}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, needs: a-4}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 5/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, needs: a-4, serves_at_least: 50 %}}
crews: {ops: {size: 2}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
alerts: {x-2: {watches: a-4, calls: ops, for: 0s, needs: a-2, group_interval: 15min}}
--- # raid-30-899
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true, repair: {crew: ops, priority: 2}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, domain: {spread: [d-1, d-2]}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: weibull(shape=1.5 mean=300h), restore: hours(mon-fri@08:00-18:00=15min else=1h)}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, surges: {x-1: {when: {mean: 10min, day: tue}, load: 5 %, lasts: inspection(every=10d)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, strike: {mode: f}}}}}
crews: {others: {response: 10min}, ops: {discipline: priority, diagnosis: 1h}}
experiments: {x-2: {of: c, when: {hours: 08:00-18:00, at: 20d}, victims: 1, for: 30h, effect: hang}}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}, patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # cache-30-1010
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, age: 1s, domain: [d-1, d-2], runs_on: {hosts: [w-3, w-1]}, capacity: 100/s}, "b-[1..2]": {kind: node, failures: {f: {mttr: 1h, afr: 50 %}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 5 %, warm_up: weibull(shape=1.5 mean=300h), budget: {max_unavailable: 1}}, b: {policy: active_active, members: b-*}, hosts: {policy: active_active, members: w-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_starts: {once_down: a-3}}}, restart: 10min}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min, order: declared}}
alerts: {down: {watches: s, calls: ops}}
--- # primary_replica-30-1580
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: by(ops 1h)}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, capacity: 30/s, cost: {}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {delay: 1s}, sessions: sticky, failback: automatic}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, needs: a-2, reads: a, profile: {x-2: {days: wed, load: 50 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, grace: 0s, order: failed_first}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {size: 1}}
types: {x-4: {failures: {x-3: {afr: 90 %, counts_as: f, repair: {crew: ops}, mttr: 20h}}, needs: users, cost: {buy: 90 USD, run: 90 USD/month}, from: a-2, lag: inspection(every=10d), delay: 10min, write_size: 10GB}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
--- # active_active-30-27
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, capacity: 40/s, type: server, failures: {f: {time_to_repair: by(ops 1h)}}, domain: {spread: [d-1, d-2]}, restart: 10min}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, repair_starts: {}}}}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: uniform(1min 3min), by: use}, detection: {health_check: {paced: start, errs: 0 %}}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 90 %}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: 20min, undone: 5min}}}
crews: {ops: {size: 1}}
types: {server: {failures: {f: {mttf: 100h, destroys_data: false, time_to_repair: by(ops 1h)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair: {crew: ops}}}}}
--- # primary_replica-30-554
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, needs: san, runs_on: {hosts: [w-3, w-1], scheduler: a}, domain: {spread: [d-1, d-2]}, type: server, capacity: 60/s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, effect: silent}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: 10min, room: {cpu: 3}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {lag: hours(mon-fri@08:00-18:00=15min else=1h), replay: 0s, min_replicas: 1, empty_primary: replaced}, reads: primary, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, needs: a-2, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h, replaced: {after: 20d, takes: hours(mon-fri@08:00-18:00=15min else=1h), cost: 90 USD}}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true, repair: {crew: ops, priority: 2}, effect: hang}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
--- # cache-30-974
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: [d-1, d-2], type: server, runs_on: {hosts: [w-3, w-1], moves: false}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, cost: {buy: 4000 USD}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, effect: hang}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 5 %}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, writes: b}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, restart: uniform(1min 2h), cost: {repair: 4000 USD}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {discipline: priority, diagnosis: 1h}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
alerts: {down: {watches: a, calls: ops}}
costs: {lifetime: 5y}
--- # active_active-30-1071
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, needs: san, domain: {spread: [d-1, d-2]}, type: server, capacity: 40/s, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}, renews: true}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, age: 1s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, needs: domain:d-2}}
groups: {a: {policy: active_active, members: a-*, automatic: 100 %, scaling: {start: uniform(1min 3min)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: others, priority: 3}}}}}
work: {x-1: {of: a, when: {every: 2h, hours: 22:00-06:00}, takes: inspection(every=10d), rolling: {max_unavailable: 50 %}, bad: {share: 90 %, shows: never_ready, noticed: inspection(every=10d), undone: uniform(1min 2h)}}, patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
alerts: {down: {watches: a-*, calls: ops}}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # quorum-30-862
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, restart: uniform(1min 2h), runs_on: {hosts: w-*, scheduler: hosts}, domain: {spread: [d-1, d-2]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, capacity: 30/s}}
groups: {a: {policy: quorum, members: a-*}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 50/s, writes: 400/s}, serves_at_least: 90 %, reads: hosts}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_starts: {once_down: hosts, or_after: hours(mon-fri@08:00-18:00=15min else=1h)}}}}}
objectives: {availability: 5 %, rto: 20d, maintenance: {days: mon-fri}}
--- # multi_primary-30-1119
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}}, capacity: 40/s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, age: 0s, latency: 1s, needs: up.sw-1}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, scaling: {start: 2min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 4 USD/h, reads: a}, t: {from: users, through: a, workload: {reads: 50/s}, downtime_cost: 4 USD/h, reads: a, serves_at_least: 50 %}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2], latency: 0s, failures: {x-2: {time_to_failure: uniform(1min 2h), mttr: 100h, renews: true, replaced: {after: 30s, takes: weibull(shape=1.5 mean=300h), cost: 90 USD}, repair_starts: {or_after: weibull(shape=1.5 mean=300h)}}}, age: 1s}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {size: 1}}
--- # primary_replica-30-1283
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server, failures: {f: {time_to_repair: by(ops 1h)}}, runs_on: {hosts: [w-3, w-1]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {min_replicas: 1}, budget: {max_unavailable: 1}}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, serves_at_least: 0 %}}
crews: {ops: {size: 2}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), clients_follow: 10s, bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}, upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
streams: {to-2: {to: a-2, failures: {cut: {mttr: 1h, time_to_failure: weibull(shape=1.5 mean=300h), repair_starts: {once_down: a, or_after: exponential(mean=2h)}}}}}
types: {server: {failures: {f: {mttf: 100h, destroys_data: true, time_to_repair: by( ops lognormal(median=1h p95=4h)), effect: silent}}}}
alerts: {down: {watches: a, calls: ops, timeout: 10s}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # quorum-30-304
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}, domain: {spread: [d-1, d-2]}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 50 %, profile: {x-5: {load: 90 %}}}}
types: {x-2: {failures: {x-1: {afr: 90 %, time_to_repair: hours(mon-fri@08:00-18:00=15min else=1h), renews: true, repair: {crew: users, priority: 3}}}, needs: a-2, forwards: true, in: users, write_size: 10GB, replay: 2h, ship: exponential(mean=2h), runs_on: {hosts: a-1, moves: false, memory: 0B, scheduler: a}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2], needs_any: domain:d-2}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # queue-30-123
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, capacity: 60/s, domain: [d-1, d-2]}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, age: 0s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 400/s}, b: {policy: active_active, members: b-*, need: 1, detection: {delay: {down: uniform(1min 2h)}}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, surges: {x-4: {when: {mean: 30h}, load: 5 %, lasts: lognormal(median=1h p95=4h)}}, serves_at_least: 1 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2], cost: {run: 4 USD/h}}, b: {between: [sw-2, b-*]}, c: {between: [sw-1, c-*]}}
crews: {ops: {size: 2, discipline: priority, diagnosis: inspection(every=10d)}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, needs_any: b.b-1}}
--- # active_standby-30-856
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, runs_on: {hosts: [w-3, w-1]}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {at: 20d, hours: 22:00-06:00}, load: 5 %, lasts: lognormal(median=1h p95=4h)}}, profile: {x-3: {days: sat-sun, load: 50 %}}}, t: {from: users, through: a, workload: {reads: 5/s, writes: 400/s}, surges: {x-1: {when: {at: 20d, hours: 22:00-06:00}, load: 5 %, lasts: lognormal(median=1h p95=4h)}}, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {size: 2, discipline: priority, diagnosis: 1h}, others: {response: 10min}}
alerts: {down: {watches: a, calls: ops, for: 1s}}
types: {server: {failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}, replaced: {after: 30h, takes: exponential(mean=2h), cost: 4000 USD}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
experiments: {x-2: {of: c, when: {mean: 2h}, for: 20d, effect: crash}}
--- # primary_replica-30-1112
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, needs: san, capacity: 60/s, type: server}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, repair_cost: 90 USD, counts_as: 1}}, cost: {buy: 4000 USD}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, forwards: false}}
groups: {a: {policy: primary_replica, members: a-*, replication: {mode: semi_synchronous, acknowledged_by: 2, diverged: rewind, min_replicas: 1}, shards: 2}, c: {policy: quorum, members: c-*, election: {raft: {handover: hours(mon-fri@08:00-18:00=15min else=1h), timeout: 3s}}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, needs: a-1}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-1, c-*]}}
crews: {others: {response: 10min}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair_starts: {}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}}}
--- # multi_primary-30-318
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, cost: {}, domain: {spread: [d-1, d-2]}, capacity: 30/s, needs: san}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, cost: {run: 4 USD/h}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, reads: a}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h, repair: {crew: ops}}}}}
crews: {ops: {discipline: priority, diagnosis: 1h}, others: {response: 10min}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], cost: {}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
alerts: {down: {watches: s, calls: ops}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: by(ops 20min), undone: by(ops 5min)}}, patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
--- # active_active-30-108
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, domain: {spread: [d-1, d-2]}, restart: inspection(every=10d), type: server, runs_on: {hosts: [w-3, w-1]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, mistakes: {share: 90 %, takes: hours(mon-fri@08:00-18:00=15min else=1h)}, balance: sticky, sessions: {copies: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, age: 1s}}
crews: {others: {response: 10min}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair_starts: {once_down: a}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent, repair_cost: 4000 USD}}}}
--- # primary_replica-30-878
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, type: server, failures: {f: {time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {delay: 1s, replay: 1s, diverged: full}, sessions: {copies: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 50 %}}
types: {x-1: {restart: 10min, room: {components: 1, cpu: 3, memory: 10GB}}, server: {failures: {f: {mttf: 100h, strike: {mode: f}}}}}
crews: {ops: {size: 1}, others: {response: 10min}}
alerts: {down: {watches: a-*, calls: ops}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], needs: two}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # pause_minority-30-1336
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, needs: san, domain: {spread: [d-1, d-2]}, type: server}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, needs: a-4}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, needs: san}}
crews: {ops: {size: 1}}
types: {x-3: {failures: {x-2: {availability: 90 %, time_to_repair: by( ops  exponential(mean=1h) )}}, restart: uniform(1min 2h), capacity: 100/s, maxconn: 3, room: {components: 3, memory: 10GB}, latency: 1s, to: users, ship: weibull(shape=1.5 mean=300h), mode: asynchronous, cost: {repair: 4000 USD}}, server: {failures: {f: {availability: 90 %, time_to_repair: by(ops 1h), replaced: {after: 30s, takes: inspection(every=10d)}}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # primary_replica-30-239
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true}}, needs: san, domain: {spread: [d-1, d-2]}, capacity: 60/s}, san: {kind: storage, failures: {f: {mttf: 400h, time_to_repair: lognormal(median=1h p95=4h), repair_starts: {}}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {mode: asynchronous, replay: 1s, diverged: full}, stale_promotion: {within: 2h}}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, growth: 50 %, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, t: {from: users, through: a, workload: {reads: 5/s}, growth: 50 %, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
experiments: {x-2: {of: c, when: {mean: 20d}, for: 30s, effect: silent, serves: 1 %}}
--- # multi_primary-30-1218
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), destroys_data: false, time_to_repair: by(ops 1h)}}, domain: [d-1, d-2], capacity: 40/s, needs: san}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: uniform(1min 2h)}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}, sessions: {copies: 2}, scaling: {start: 2min}}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, writes: a}, u: {from: users, through: c, workload: {reads: 20/s}, serves_at_least: 0 %, profile: {x-1: {load: 90 %}}, surges: {x-2: {when: {at: 30s}, load: 150 %, lasts: lognormal(median=1h p95=4h)}}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
crews: {ops: {size: 2}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_starts: {needs: c-2}}}}}
--- # quorum-30-988
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}, effect: crash}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, needs: san, domain: [d-1, d-2]}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, renews: true}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 50 %, shows: errors, noticed: uniform(1min 2h), check: {interval: 2min, failed_checks: 1}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
--- # pause_minority-30-571
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server, runs_on: {hosts: w-*}, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, needs: san, domain: {spread: [d-1, d-2]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 1}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, budget: {max_unavailable: 1}, mistakes: {share: 5 %, takes: uniform(1min 2h)}}, c: {policy: active_active, members: c-*, needs: domain:d-2}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, downtime_cost: 4 USD/h}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
experiments: {x-1: {of: a, when: {every: 30h, hours: 22:00-06:00}, for: 10min}}
crews: {others: {response: 10min, diagnosis: uniform(1min 2h)}}
work: {upgrade: {of: hosts, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_cost: 4000 USD}}, age: 0s}}
--- # raid-30-881
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: volume, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, domain: [d-1, d-2]}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, cost: {buy: 4000 USD, repair: 4000 USD}}}
groups: {a: {policy: raid, members: a-*, rebuild: weibull(shape=1.5 mean=300h), restore: inspection(every=10d), parity: 3, mistakes: {share: 5 %, takes: lognormal(median=1h p95=4h)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 90 %}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
crews: {others: {response: 10min}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}, patches: {of: a, when: {every: 5d}, takes: 20min, steps: [{members: 50 %, pause: lognormal(median=1h p95=4h)}]}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], failures: {x-1: {time_to_failure: uniform(1min 2h), time_to_repair: inspection(every=10d), replaced: {after: 2h, takes: 10min, cost: 4000 USD}, repair_cost: 4000 USD}}, restart: inspection(every=10d)}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # primary_replica-30-401
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttr: 2h, destroys_data: true, afr: 5 %, repair_cost: 4000 USD}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, capacity: 40/s, runs_on: {hosts: w-*}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {replay: 0s, resync: 50MB/s, data: 10GB, min_replicas: 1}, backup: {every: lognormal(median=1h p95=4h), restore: lognormal(median=1h p95=4h), by: w-1}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, needs: a-2, downtime_cost: 90 USD/month}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {others: {response: 10min}}
--- # cache-30-803
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, needs: san, type: server, capacity: 60/s, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors, renews: false}}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 50 %, mistakes: {share: 50 %, takes: by( ops  exponential(mean=1h) )}}, b: {policy: active_active, members: b-*}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, serves_at_least: 0 %, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, t: {from: users, through: [a, b], workload: {reads: 50/s, writes: 100/s}, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min, diagnosis: inspection(every=10d)}}
types: {x-2: {failures: {x-1: {mttf: 20h, mttr: 400h, degraded: 5 %, counts_as: f, repair: {crew: ops}, repair_cost: 4000 USD}}, age: 1s, maxconn: 2, between: b-1, to: a-2}, server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttr: 3h, repair: {crew: ops, priority: 1}, fit: 3, renews: true}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
alerts: {down: {watches: s, calls: ops, for: 1s}}
--- # quorum-30-997
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, runs_on: {hosts: w-*, memory: 0B}, domain: [d-1, d-2], capacity: 40/s, needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_starts: {or_after: weibull(shape=1.5 mean=300h), needs: a}}}, age: 0s, room: {components: 2}, cost: {}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, growth: 50 %, profile: {day: {hours: 08:00-20:00, load: 150 %}}, surges: {x-1: {when: {every: 20d}, load: 50 %, lasts: uniform(1min 2h)}}}}
crews: {ops: {size: 2}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_cost: 4000 USD}}, needs: hosts}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: by(ops 5min)}}}
costs: {lifetime: 15y}
--- # primary_replica-30-1247
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, needs: san, domain: [d-1, d-2], forwards: false}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {lag: weibull(shape=1.5 mean=300h), delay: 1s}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, serves_at_least: 0 %}}
crews: {ops: {size: 2, diagnosis: 10min}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, renews: false}}, age: 0s}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}, cost: {run: 4 USD/h}}}
alerts: {down: {watches: s, calls: ops}}
--- # queue-30-177
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true}}, capacity: 40/s, needs: b, domain: {spread: [d-1, d-2]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, age: 0s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, needs: domain:d-2}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 100/s, mistakes: {share: 50 %, takes: lognormal(median=1h p95=4h)}}, b: {policy: active_active, members: b-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
costs: {lifetime: 15y}
objectives: {availability: 50 %, maintenance: {hours: 22:00-06:00, days: mon-fri}, rpo_time: 10min}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}, c: {between: [sw-1, c-*]}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # quorum-30-583
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, age: 0s, capacity: 60/s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*, election: {none: {}}}, c: {policy: quorum, members: c-*, write_quorum: 2}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {at: 30s, hours: 08:00-18:00}, load: 50 %, lasts: inspection(every=10d)}}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {size: 1}, others: {response: 10min}}
alerts: {down: {watches: a, calls: ops, lookback: 15min}}
experiments: {x-2: {of: a, when: {at: 2h, day: fri, hours: 22:00-06:00}, for: 30s, victims: 1}}
--- # active_active-30-1152
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, needs: san, runs_on: {hosts: w-*, memory: 1B, moves: false}, capacity: 40/s, type: server}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, forwards: false}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: exponential(mean=1h), restart: 2min}, sessions: {copies: 2}, budget: {max_unavailable: 1}}, c: {policy: active_standby, members: c-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, downtime_cost: 4 USD/h, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, surges: {x-1: {when: {at: 10min, day: mon}, load: 150 %, lasts: uniform(1min 2h)}}, writes: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}, upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {others: {response: 10min}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}}}
--- # active_standby-30-154
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, runs_on: {hosts: w-*}, type: server, capacity: 40/s, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*}, c: {policy: quorum, members: c-*, election: {none: {}}, mistakes: {share: 90 %, strikes: all, takes: uniform(1min 2h)}}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 90 USD/month, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, reads: a}, t: {from: users, through: a, workload: {reads: 5/s}, downtime_cost: 90 USD/month, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 90 %}}
types: {server: {failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}, effect: crash}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # pause_minority-30-715
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: {spread: [d-1, d-2]}, type: server, restart: uniform(1min 2h), needs: san}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, need: 2, needs: domain:d-2}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
objectives: {availability: 90 %, service_hours: {days: mon-fri}, maintenance: {hours: 08:00-18:00, days: mon-fri}}
types: {server: {failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
crews: {others: {response: 10min}}
costs: {}
--- # active_standby-30-937
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: [d-1, d-2], runs_on: {hosts: [w-3, w-1]}, needs: san, type: server}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttr: 1h, fit: 3}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*}, c: {policy: active_standby, members: c-*, detection: {dns: {}}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, profile: {x-2: {load: 5 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, renews: false, repair_cost: 4000 USD}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
types: {x-1: {needs_any: users, runs_on: {hosts: users, evicted_after: 10min, start: uniform(1min 2h)}, bandwidth: 50MB/s, ship: weibull(shape=1.5 mean=300h), every: hours(mon-fri@08:00-18:00=15min else=1h)}, server: {failures: {f: {mttr: 2h, afr: 90 %}}}}
--- # multi_primary-30-219
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, capacity: 40/s, runs_on: {hosts: w-*, start: exponential(mean=2h)}, type: server}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}, sessions: {copies: 2}, scaling: {start: uniform(1min 3min), up_after: 1s}, balance: sticky}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 50 %}}
types: {server: {failures: {f: {mttr: 2h, availability: 5 %, repair_cost: 4000 USD, replaced: {after: 10min, takes: weibull(shape=1.5 mean=300h)}}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
--- # quorum-30-286
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, replaced: {after: 20d, takes: uniform(1min 2h)}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors, counts_as: 1}}, domain: {spread: [d-1, d-2]}, needs: san, capacity: 40/s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, repair_cost: 4000 USD}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 50 %, downtime_cost: 90 USD/month}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, cost: {run: 4 USD/h, buy: 90 USD}}}
work: {x-1: {of: a, when: {at: 10min}, takes: weibull(shape=1.5 mean=300h), rolling: {}, renews: true}}
crews: {others: {response: 10min}}
--- # raid-30-1520
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: volume, cost: {buy: 90 USD, run: 90 USD/month}, runs_on: {hosts: w-*}, domain: [d-1, d-2], type: server}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, forwards: false}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, level: 1, rebuild: hours(mon-fri@08:00-18:00=15min else=1h), restore: lognormal(median=1h p95=4h), rebuilds: one_at_a_time, detection: {perfect: {}}}, hosts: {policy: active_active, members: w-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min}, ops: {discipline: preemptive, diagnosis: 1h}}
work: {upgrade: {of: hosts, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, counts_as: all}}}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), destroys_data: true, repair: {crew: ops, priority: 2}, time_to_repair: weibull(shape=1.5 mean=300h), repair_cost: 90 USD}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
--- # active_active-30-1161
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {time_to_repair: by(others 30min), effect: silent, fit: 1}}, domain: [d-1, d-2], age: 1s, runs_on: {hosts: w-*}, capacity: 40/s}, "w-[1..3]": {kind: node, failures: {f: {mttr: 1h, counts_as: 1, fit: 3}}}}
groups: {a: {policy: active_active, members: a-*, budget: {max_unavailable: 1}, scaling: {start: 2min}}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
costs: {lifetime: 15y}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min, diagnosis: inspection(every=10d)}}
experiments: {x-1: {of: a, when: {day: sat, mean: 2h}, for: 20d}}
work: {upgrade: {of: hosts, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
--- # pause_minority-30-1201
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, repair_cost: 4000 USD}}, runs_on: {hosts: [w-3, w-1], cpu: 0}, needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: uniform(1min 2h), cost: {buy: 4000 USD, run: 4 USD/h}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, forwards: false}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, budget: {max_unavailable: 1}}, c: {policy: active_standby, members: c-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-3: {when: {at: 20d}, load: 90 %, lasts: uniform(1min 2h)}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, upgrade: {of: hosts, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
crews: {others: {response: 10min}, ops: {discipline: preemptive, diagnosis: 1h, response: exponential(mean=2h)}}
--- # active_standby-30-1414
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttr: 2h, repair: {crew: ops, priority: 2}, replaced: {after: 10min, takes: weibull(shape=1.5 mean=300h)}, fit: 2}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, repair_starts: {needs: one.a-5}}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, counts_as: all}}}}
groups: {a: {policy: active_standby, members: a-*, sessions: {copies: 2}, fails_on_demand: 1 %}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, downtime_cost: 90 USD/month}, u: {from: users, through: c, workload: {reads: 20/s}}}
experiments: {x-1: {of: a, when: {every: 2h, day: fri}, for: 20d, serves: 1 %}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}, patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # queue-30-771
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, type: server, failures: {f: {time_to_repair: by(ops 1h)}}, restart: uniform(1min 2h), domain: [d-1, d-2], capacity: 400/s}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_cost: 90 USD, repair: {crew: ops}}}}}
groups: {a: {policy: queue, members: a-*, drains: 400/s, need: 3}, b: {policy: active_active, members: b-*, balance: source_hash, mistakes: {share: 50 %, takes: by(ops 20min)}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
types: {server: {failures: {f: {mttf: 100h, destroys_data: true, strike: {mode: all}}}}}
crews: {ops: {size: 1, response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, restart: lognormal(median=1h p95=4h)}}
alerts: {down: {watches: a, calls: ops, repeat_interval: 4h}}
--- # cache-30-848
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, capacity: 40/s, maxconn: 1, type: server}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, needs: c.c-1}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 50 %, mistakes: {share: 50 %, takes: hours(mon-fri@08:00-18:00=15min else=1h)}}, b: {policy: active_active, members: b-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: [a, b], workload: {reads: 5/s}, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {size: 2, diagnosis: lognormal(median=1h p95=4h), response: inspection(every=10d)}}
costs: {}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2], cost: {buy: 4000 USD}}, b: {between: [sw-2, b-*]}, c: {between: [sw-1, c-*]}}
work: {patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
types: {server: {failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}}}}
--- # primary_replica-30-851
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, needs: san, runs_on: {hosts: w-*}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {delay: 1s, diverged: rewind}, detection: {perfect: {}}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {at: 20d, day: sat}, load: 5 %, lasts: uniform(1min 2h)}}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h, size: 1}, others: {response: 10min}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
--- # active_active-30-927
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, renews: true}}, capacity: 40/s, domain: {spread: [d-1, d-2]}, restart: hours(mon-fri@08:00-18:00=15min else=1h), needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: uniform(1min 3min), schedule: {x-3: {hours: 22:00-06:00, least: 3}}, up_tolerance: 20 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-2: {when: {mean: 30h, day: wed}, load: 150 %, lasts: lognormal(median=1h p95=4h)}}, writes: a}, t: {from: users, through: a, workload: {reads: 50/s}, surges: {x-2: {when: {mean: 30h, day: wed}, load: 150 %, lasts: lognormal(median=1h p95=4h)}}, serves_at_least: 50 %}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, cost: {}, age: 0s}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # queue-30-951
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, age: 1s, type: server, cost: {buy: 90 USD, repair: 90 USD}, domain: [d-1, d-2]}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 100/s}, b: {policy: active_active, members: b-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, serves_at_least: 1 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min}}
types: {server: {failures: {f: {mttr: 2h, fit: 2, repair_starts: {once_down: c.c-1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}, c: {between: [sw-1, c-*]}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
experiments: {x-1: {of: c, when: {mean: 20d}, for: 30s, effect: silent}}
--- # cache-30-1415
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttr: 2h, repair: {crew: ops, priority: 2}, time_to_failure: lognormal(median=1h p95=4h)}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, needs: san, domain: [d-1, d-2]}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %, needs: b}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: [a, b], workload: {reads: 5/s}, serves_at_least: 90 %, reads: b}}
types: {x-1: {domain: users, runs_on: {hosts: a-4, reattach: 1s}, room: {memory: 10GB}, between: a-3, in: users, from: a-4, write_size: 10GB, replay: 10min}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # cache-30-38
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, type: server}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %, mistakes: {share: 50 %, strikes: all, takes: exponential(mean=2h)}}, b: {policy: active_active, members: b-*, mistakes: {share: 50 %, takes: lognormal(median=1h p95=4h)}, detection: {health_check: {down_interval: 20d, fall: 3, paced: start, observed_errors: 3, process_ends: inspection(every=10d)}}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: [a, b], workload: {reads: 50/s, writes: 400/s}, serves_at_least: 90 %}}
types: {server: {failures: }}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # active_active-30-81
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, runs_on: {hosts: [w-3, w-1], scheduler: a, memory: 1B}, domain: {spread: [d-1, d-2]}, capacity: 40/s, type: server}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, destroys_data: false}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, cost: {repair: 90 USD}}}
groups: {a: {policy: active_active, members: a-*, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: 10min, restart: 2min}, sessions: {copies: 2}}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, writes: c, serves_at_least: 0 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {size: 1}}
domains: {"d-[1..2]": {failures: {power: {mttr: 2h, afr: 5 %}}, restart: lognormal(median=1h p95=4h)}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
types: {server: {failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}}}}
--- # primary_replica-30-338
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, age: 0s, type: server, domain: [d-1, d-2]}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair: {crew: ops}}}, forwards: false}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {diverged: full}, sessions: sticky, promotion: takeover}, c: {policy: active_active, members: c-*, mistakes: {share: 5 %, takes: inspection(every=10d)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}, u: {from: users, through: c, workload: {reads: 20/s}}}
types: {server: {failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
work: {patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), clients_follow: 10s}}
--- # raid-30-359
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, type: server, age: 0s, failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h))}}, needs: san, cost: {buy: 4000 USD}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, effect: crash}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 2, rebuild: weibull(shape=1.5 mean=300h), restore: hours(mon-fri@08:00-18:00=15min else=1h), needs: a-2, detection: {perfect: {}}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, writes: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true}}}}
crews: {ops: {size: 2}}
objectives: {availability: 90 %}
alerts: {x-2: {watches: u, calls: ops, latency_above: 30h, for: 0s}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
--- # multi_primary-30-399
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, needs: san, type: server}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, sessions: {copies: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, downtime_cost: 90 USD/month}, t: {from: users, through: a, workload: {reads: 5/s}, downtime_cost: 90 USD/month, serves_at_least: 50 %, surges: {x-1: {when: {mean: 20d}, load: 150 %, lasts: uniform(1min 2h)}}}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}, patches: {of: a, when: {every: 5d}, takes: 20min}}
objectives: {availability: 50 %, rpo: 1000 writes}
crews: {others: {response: 10min, size: 1}, ops: {discipline: preemptive, diagnosis: 1h}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}, urgent: {mttr: 3h, repair: {crew: ops, priority: 1}, time_to_failure: weibull(shape=1.5 mean=300h)}}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
--- # multi_primary-30-588
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, type: server, capacity: 40/s, needs: san, domain: {spread: [d-1, d-2]}, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, time_to_repair: by(ops 20min)}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {size: 1, discipline: priority, diagnosis: 1h}}
types: {server: {failures: }}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}, age: 0s}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, cost: {buy: 4000 USD}}}
alerts: {down: {watches: s, calls: ops}}
--- # cache-30-767
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, renews: false, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, domain: [d-1, d-2], capacity: 40/s, forwards: false}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: lognormal(median=1h p95=4h)}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, age: 1s}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 5 %, mistakes: {share: 5 %, takes: weibull(shape=1.5 mean=300h)}}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, restart: weibull(shape=1.5 mean=300h)}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], failures: {x-2: {availability: 90 %, time_to_repair: inspection(every=10d), counts_as: 2, replaced: {after: 20d, takes: exponential(mean=2h)}}}}, b: {between: [sw-2, b-*]}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
alerts: {down: {watches: a, calls: ops}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # active_active-30-909
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), effect: crash, renews: false, time_to_repair: by(ops 1h), repair_cost: 4000 USD}}, capacity: 40/s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, scaling: {target: 80 %, start: 2min, up_members: 12, down_tolerance: 20 %, replaces_after: 10min, up_share: 100 %, every: 45s}, sessions: sticky}, c: {policy: quorum, members: c-*, shards: 2, copies: 3}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, reads: c}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
crews: {ops: {size: 2, response: hours(mon-fri@08:00-18:00=15min else=1h)}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # pause_minority-30-958
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttr: 2h, repair: {crew: ops, priority: 2}, fit: 3}, urgent: {mttr: 3h, repair: {crew: ops, priority: 1}, fit: 1, replaced: {after: 20d, takes: lognormal(median=1h p95=4h)}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, restart: uniform(1min 2h), runs_on: {hosts: w-*}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, budget: {max_unavailable: 1}}, hosts: {policy: active_active, members: w-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 50/s, writes: 400/s}, serves_at_least: 90 %, writes: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
costs: {lost_write: 90 USD}
alerts: {down: {watches: a, calls: ops}}
--- # pause_minority-30-1075
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, destroys_data: false}}}}
groups: {a: {policy: pause_minority, members: a-*}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, reads: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {x-1: {of: a, when: {at: 20d}, takes: exponential(mean=2h), rolling: {max_unavailable: 50 %, max_surge: 2}}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair_starts: {needs: one.a-1, once_down: a}}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # queue-30-1185
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, destroys_data: true, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, needs: san}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 100/s}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s}, profile: {x-2: {hours: 08:00-18:00, load: 5 %}}, surges: {x-3: {when: {at: 20d}, load: 150 %, lasts: inspection(every=10d)}}}}
types: {x-1: {needs: a-3, cost: {repair: 90 USD}, room: {cpu: 3, memory: 10GB, components: 3}, ship: weibull(shape=1.5 mean=300h), write_size: 10GB, latency: 1s}}
crews: {ops: {size: 2}}
--- # active_standby-30-1252
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: {spread: [d-1, d-2]}, type: server, cost: {repair: 4000 USD}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*, sessions: sticky}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {x-1: {load: 150 %, days: sat-sun}}, downtime_cost: 4 USD/h}, u: {from: users, through: c, workload: {reads: 20/s}, surges: {x-2: {when: {at: 20d, hours: 08:00-18:00}, load: 90 %, lasts: inspection(every=10d)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair_starts: {or_after: uniform(1min 2h)}}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # active_standby-30-1378
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, needs: san, type: server}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, cost: {}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*, sessions: {copies: 2}, active: 2}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, growth: 90 %, surges: {x-1: {when: {at: 20d}, load: 5 %, lasts: lognormal(median=1h p95=4h)}}}, t: {from: users, through: a, workload: {reads: 50/s}, growth: 90 %, serves_at_least: 50 %}}
crews: {ops: {discipline: preemptive, diagnosis: 1h, size: 1}, others: {response: 10min, diagnosis: weibull(shape=1.5 mean=300h)}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}, effect: crash}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, replaced: {after: 30h, takes: hours(mon-fri@08:00-18:00=15min else=1h)}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2], failures: {x-2: {mttf: 400h, mttr: 20h}}}}
--- # multi_primary-30-1434
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, capacity: 60/s, type: server, restart: uniform(1min 2h)}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, scaling: {start: uniform(1min 3min)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {size: 1}}
alerts: {down: {watches: s, calls: ops, scrape: 1min}}
types: {x-3: {failures: {x-2: {mttf: 20h, mttr: 400h, degraded: 50 %, destroys_data: false}}, room: {components: 2, memory: 10GB}}, server: {failures: {f: {mttf: 100h (60h..200h), time_to_repair: by(ops 1h), renews: false}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # quorum-30-115
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttr: 3h, repair: {crew: ops, priority: 1}, time_to_failure: weibull(shape=1.5 mean=300h)}}, needs: san, age: 1s, domain: {spread: [d-1, d-2]}}, san: {kind: storage, failures: {f: {mttf: 400h, renews: false, time_to_repair: by( ops  exponential(mean=1h) )}}, cost: {}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, rolling: {max_unavailable: 1}}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: by(ops 5min)}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair: {crew: ops, priority: 3}}}, age: 1s}}
--- # primary_replica-30-122
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors, destroys_data: true, counts_as: 1, repair_cost: 90 USD}}, runs_on: {hosts: [w-3, w-1], memory: 1B}, domain: {spread: [d-1, d-2]}, needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, replaced: {after: 30h, takes: inspection(every=10d)}}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {mode: synchronous}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 4 USD/h}, t: {from: users, through: a, workload: {reads: 50/s}, downtime_cost: 4 USD/h, serves_at_least: 90 %, surges: {x-1: {when: {every: 2h}, load: 50 %, lasts: hours(mon-fri@08:00-18:00=15min else=1h)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, effect: hang}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # cache-30-479
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttr: 2h, replaced: {after: 20d, takes: lognormal(median=1h p95=4h)}, time_to_failure: weibull(shape=1.5 mean=300h)}}, capacity: 40/s, runs_on: {hosts: w-*}}, "b-[1..2]": {kind: node, failures: {f: {mttr: 1h, time_to_failure: weibull(shape=1.5 mean=300h)}}}, "c-[1..3]": {kind: node, failures: {f: {mttr: 1h, fit: 2}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 50 %}, b: {policy: active_active, members: b-*, needs: c}, c: {policy: quorum, members: c-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, serves_at_least: 0 %, downtime_cost: 4 USD/h}, t: {from: users, through: [a, b], workload: {reads: 5/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, members: 1}, upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
experiments: {x-2: {of: b, when: {every: 30h, day: thu, hours: 08:00-18:00}, for: 30h}}
--- # primary_replica-30-545
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), effect: hang, time_to_repair: by(ops 1h)}}, domain: [d-1, d-2], capacity: 40/s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, time_to_repair: 10min}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {}, stale_promotion: {within: 20d}, sessions: sticky}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, serves_at_least: 1 %, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {size: 2, discipline: fcfs}}
alerts: {down: {watches: a, calls: ops, ignored: 0 %}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-1, c-*]}}
--- # raid-30-638
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h, destroys_data: true, time_to_repair: by( ops lognormal(median=1h p95=4h))}, g: {time_to_repair: by(others 30min), effect: silent, fit: 3}}, runs_on: {hosts: w-*, moves: true}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, replaced: {after: 20d, takes: inspection(every=10d)}}}, restart: exponential(mean=2h)}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: weibull(shape=1.5 mean=300h), room: {cpu: 2, memory: 1kB}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: inspection(every=10d), restore: inspection(every=10d), mistakes: {share: 90 %, takes: weibull(shape=1.5 mean=300h)}}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {x-2: {load: 90 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, growth: 150 %}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
crews: {ops: {size: 2}, others: {response: 10min}}
--- # quorum-30-781
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, capacity: 60/s, domain: [d-1, d-2], type: server, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, needs: san, restart: hours(mon-fri@08:00-18:00=15min else=1h)}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, counts_as: all}}}}
groups: {a: {policy: quorum, members: a-*, election: {raft: {handover: lognormal(median=1h p95=4h), vote_window: 50ms, heartbeat: 300ms}}, read_quorum: 1}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, rolling: {}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, effect: silent}}}}
crews: {others: {response: 10min}}
--- # primary_replica-30-842
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, capacity: 60/s, maxconn: 1, restart: 10min, type: server, failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h))}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {min_replicas: 1}, sessions: {copies: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, downtime_cost: 90 USD/month}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, downtime_cost: 90 USD/month, serves_at_least: 90 %}}
work: {x-1: {of: a, when: {every: 30h}, takes: lognormal(median=1h p95=4h), at_a_time: 2, clients_follow: 1s}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h, effect: silent}}, delay: 10min, cost: {}, mode: asynchronous}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
crews: {ops: {size: 2}}
--- # queue-30-843
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, domain: [d-1, d-2], restart: weibull(shape=1.5 mean=300h), type: server, runs_on: {hosts: [w-3, w-1]}, capacity: 40/s}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, counts_as: all}}}, "c-[1..3]": {kind: node, failures: {f: {mttr: 1h, availability: 90 %}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 100/s}, b: {policy: active_active, members: b-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, replaced: {after: 2h, takes: weibull(shape=1.5 mean=300h)}}}}}
costs: {lifetime: 5y}
types: {server: {failures: }}
objectives: {availability: 90 %, service_hours: {}}
--- # queue-30-1086
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: by(ops 1h), counts_as: all}}, domain: {spread: [d-1, d-2]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, forwards: false}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 400/s, size: 1000 writes}, b: {policy: active_active, members: b-*, automatic: 100 %}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, surges: {x-1: {when: {at: 2h}, load: 90 %, lasts: weibull(shape=1.5 mean=300h)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, time_to_repair: by( ops  exponential(mean=1h) )}}, cost: {buy: 4000 USD, run: 4 USD/h}}}
crews: {ops: {size: 2}}
--- # active_standby-30-1288
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {time_to_repair: by(ops 1h), afr: 90 %}}, capacity: 60/s, runs_on: {hosts: [w-3, w-1], evicted_after: inspection(every=10d)}, domain: [d-1, d-2], age: 0s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttr: 1h, fit: 1, replaced: {after: 20d, takes: inspection(every=10d)}}}, needs_any: c-1}}
groups: {a: {policy: active_standby, members: a-*, sessions: {copies: 2}}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, serves_at_least: 1 %, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, growth: 150 %}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, strike: {mode: f}}}}}
crews: {ops: {size: 2}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: by(ops 5min)}}}
alerts: {down: {watches: a, calls: ops}}
--- # primary_replica-30-1499
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server, domain: [d-1, d-2], needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {delay: 0s, replay: 1s, empty_primary: followed}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
types: {server: {failures: {f: {mttr: 2h, destroys_data: true, repair_cost: 4000 USD, repair_starts: {needs: domain:d-2}, mttf: 20h}}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # active_active-30-9
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, capacity: 40/s, domain: [d-1, d-2], needs: san, type: server}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, needs: up.sw-1}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, sessions: {copies: 2}, scaling: {start: uniform(1min 3min)}, balance: round_robin, needs: domain:d-1}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, reads: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
types: {x-1: {needs: one.a-2, cost: {run: 90 USD/month}, latency: 0s, from: trunk, mode: periodic, delay: 10min}, server: {failures: {f: {mttr: 2h, afr: 5 %, repair_cost: 4000 USD}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # multi_primary-30-75
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, renews: true, time_to_repair: by( ops lognormal(median=1h p95=4h)), effect: hang}}, needs: san, capacity: 60/s, cost: {run: 4 USD/h, repair: 4000 USD}, domain: {spread: [d-1, d-2]}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, sessions: sticky, scaling: {most: 1, start: uniform(1min 2h), by: requests, up_share: 100 %, down_after: 10min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 1 %}}
costs: {}
work: {patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), order: random}}
crews: {ops: {size: 2, response: uniform(1min 2h)}}
alerts: {down: {watches: s, calls: ops}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # multi_primary-30-201
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, repair: {crew: ops, priority: 1}, time_to_repair: weibull(shape=1.5 mean=300h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, runs_on: {hosts: w-*, reattach: 0s}, needs: san, domain: {spread: [d-1, d-2]}, age: 1s}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, sessions: {copies: 2}, budget: {max_unavailable: 1}}, c: {policy: quorum, members: c-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, surges: {x-1: {when: {at: 30s, day: thu, hours: 22:00-06:00}, load: 90 %, lasts: weibull(shape=1.5 mean=300h)}}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 50/s}, surges: {x-1: {when: {at: 30s, day: thu, hours: 22:00-06:00}, load: 90 %, lasts: weibull(shape=1.5 mean=300h)}}, serves_at_least: 50 %}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, destroys_data: false}}}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}, upgrade: {of: hosts, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
--- # multi_primary-30-237
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server, domain: [d-1, d-2], capacity: 40/s, needs: san, failures: {f: {time_to_repair: by(ops 1h)}}, restart: inspection(every=10d)}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
crews: {others: {response: 10min}, ops: {size: 1}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, restart: exponential(mean=2h)}}
costs: {lost_write: 90 USD}
--- # pause_minority-30-400
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, capacity: 40/s, domain: {spread: [d-1, d-2]}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, restart: 10min}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair: {crew: others}}}}}
groups: {a: {policy: pause_minority, members: a-*, net_ticktime: 180s}, c: {policy: active_active, members: c-*, balance: least_connections}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 5/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 90 %}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], cost: {buy: 90 USD, run: 4 USD/h}}, c: {between: [sw-2, c-*]}}
crews: {others: {response: 10min, discipline: preemptive}, ops: {discipline: priority, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # multi_primary-30-993
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), time_to_repair: by(ops 1h)}}, domain: [d-1, d-2], capacity: 40/s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, repair_starts: {needs: a}}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, sessions: sticky, scaling: {start: 2min, every: 15s}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {x-3: {days: mon-fri, load: 150 %}}, downtime_cost: 90 USD/month}}
crews: {ops: {size: 2}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], cost: {}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
alerts: {down: {watches: a, calls: ops}}
--- # multi_primary-30-1011
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {time_to_repair: by(ops 1h), afr: 50 %, counts_as: f}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, domain: [d-1, d-2]}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, automatic: 100 %}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {x-1: {hours: 08:00-18:00, load: 50 %}}}, t: {from: users, through: a, workload: {reads: 50/s, writes: 100/s}, serves_at_least: 90 %}}
crews: {ops: {size: 2}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair: {crew: ops}}}, cost: {}}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: by(ops 20min), undone: by(ops 5min)}}}
alerts: {down: {watches: a-*, calls: ops}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}}
--- # queue-30-1014
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, renews: false}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, replaced: {after: 30h, takes: exponential(mean=2h)}}}, age: 1s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 30/s, mistakes: {share: 50 %, takes: hours(mon-fri@08:00-18:00=15min else=1h)}}, b: {policy: active_active, members: b-*}, c: {policy: active_standby, members: c-*, needs: a-3}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, needs: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min, size: 3}, ops: {discipline: priority, diagnosis: 1h}}
types: {x-1: {needs_any: users, cost: {repair: 90 USD}, forwards: false, to: b-2, ship: hours(mon-fri@08:00-18:00=15min else=1h), maxconn: 2}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}, c: {between: [sw-2, c-*]}}
--- # cache-30-1046
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, type: server, runs_on: {hosts: [w-3, w-1]}, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}}, "b-[1..2]": {kind: node, failures: {f: {mttr: 1h, fit: 1}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, effect: crash}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %, budget: {max_unavailable: 1}}, b: {policy: active_active, members: b-*}, c: {policy: quorum, members: c-*, mistakes: {share: 50 %, strikes: all, takes: hours(mon-fri@08:00-18:00=15min else=1h)}, shards: 2}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {mean: 30h}, load: 90 %, lasts: lognormal(median=1h p95=4h)}}}, u: {from: users, through: c, workload: {reads: 20/s}, downtime_cost: 4 USD/h}}
types: {server: {failures: {f: {mttr: 2h, fit: 2}}}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {others: {response: 10min}}
--- # quorum-30-1051
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, needs: san, domain: [d-1, d-2]}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*, write_quorum: 1, mistakes: {share: 5 %, takes: weibull(shape=1.5 mean=300h)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
domains: {"d-[1..2]": {failures: {power: {mttr: 2h, afr: 90 %, replaced: {after: 10min, takes: inspection(every=10d)}, repair: {crew: others}}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {others: {response: 10min}, ops: {size: 2}}
--- # quorum-30-1087
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, capacity: 40/s, type: server, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, runs_on: {hosts: [w-3, w-1], scheduler: c}, needs: san}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: weibull(shape=1.5 mean=300h)}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*, election: {delay: {takes: hours(mon-fri@08:00-18:00=15min else=1h), handover: weibull(shape=1.5 mean=300h)}}, shards: 1}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, writes: a, profile: {day: {hours: 08:00-20:00, load: 250 %}}, needs: a-2}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}, replaced: {after: 30h, takes: hours(mon-fri@08:00-18:00=15min else=1h), cost: 4000 USD}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
--- # active_standby-30-1351
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, forwards: false, cost: {run: 4 USD/h}, capacity: 60/s, type: server}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, replaced: {after: 20d, takes: uniform(1min 2h)}}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, latency: 0s}}
groups: {a: {policy: active_standby, members: a-*}, c: {policy: active_standby, members: c-*, dormancy: 100 %}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 90 USD/month, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2], latency: 1s, cost: {run: 4 USD/h, buy: 90 USD}}, c: {between: [sw-2, c-*]}}
crews: {ops: {size: 1, response: 10min}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), time_to_repair: by( ops lognormal(median=1h p95=4h)), renews: false}}}}
--- # pause_minority-30-1363
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair_cost: 90 USD}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, capacity: 40/s, age: 1s, domain: {spread: [d-1, d-2]}, restart: exponential(mean=2h)}, "sw-[1..2]": {kind: switch, failures: {f: {mttr: 1h, fit: 2}}, latency: 0s}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 50 %, growth: 90 %}}
types: {x-2: {failures: {x-1: {afr: 5 %, strike: {mode: 50 %}, counts_as: 50 %, renews: false, repair_cost: 4000 USD}}, forwards: true, in: users, mode: semi_synchronous}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, renews: true}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
crews: {others: {response: 10min}}
--- # active_active-30-36
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, capacity: 40/s, maxconn: 3, runs_on: {hosts: [w-3, w-1]}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, forwards: false}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: 10min, restart: 2min}}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, needs: a-4}, u: {from: users, through: c, workload: {reads: 20/s}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {size: 1}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
alerts: {down: {watches: s, calls: ops}}
types: {x-3: {cost: {buy: 4000 USD}, in: users, write_size: 10GB, every: weibull(shape=1.5 mean=300h), replay: 30s}}
objectives: {}
--- # pause_minority-30-58
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: [d-1, d-2], runs_on: {hosts: w-*}, needs: san, type: server}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*}, c: {policy: active_standby, members: c-*}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 90 %}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, effect: crash}}, cost: {run: 90 USD/month}}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}}}
--- # queue-30-78
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, type: server, domain: {spread: [d-1, d-2]}, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, runs_on: {hosts: [w-3, w-1]}, restart: hours(mon-fri@08:00-18:00=15min else=1h)}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, time_to_repair: hours(mon-fri@08:00-18:00=15min else=1h)}}, cost: {}, capacity: 400/s}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 30/s, need: 3, budget: {max_unavailable: 1}}, b: {policy: active_active, members: b-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s}}}
types: {server: {failures: }}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
--- # quorum-30-106
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h)), fit: 1}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, cost: {repair: 90 USD}, runs_on: {hosts: [w-3, w-1], scheduler: a, start: hours(mon-fri@08:00-18:00=15min else=1h), evicted_after: uniform(1min 2h)}, domain: {spread: [d-1, d-2]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_cost: 4000 USD}}}}
groups: {a: {policy: quorum, members: a-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, needs: a-4}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
types: {x-1: {age: 0s, needs_any: a-*, capacity: 400/s, room: {components: 1}, between: a-3, delay: 30h}}
crews: {ops: {size: 1}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
--- # active_active-30-171
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {time_to_repair: by(ops 1h), mttf: 20h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, capacity: 40/s, maxconn: 1, domain: {spread: [d-1, d-2]}, needs: sw-1, restart: 10min}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, repair_starts: {or_after: lognormal(median=1h p95=4h)}}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: exponential(mean=1h), restart: 2min}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 90 USD/month, profile: {noon: {hours: 12:00-13:00, load: 200 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {size: 2, diagnosis: weibull(shape=1.5 mean=300h)}, others: {response: 10min}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], needs_any: a-1}, c: {between: [sw-1, c-*]}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # active_active-30-324
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, capacity: 60/s, type: server, restart: weibull(shape=1.5 mean=300h), domain: {spread: [d-1, d-2]}, needs: domain:d-1}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, age: 1s}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: 2min, up_members: 4}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}}
types: {server: {failures: }}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, cost: {repair: 90 USD}}}
--- # cache-30-344
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, needs: san, domain: {spread: [d-1, d-2]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, repair_cost: 90 USD, time_to_repair: exponential(mean=2h)}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*, detection: {health_check: {interval: 6s, connect_timeout: 30s, host_is_lost: exponential(mean=2h)}}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}}
--- # primary_replica-30-491
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, needs: san, age: 1s, capacity: 60/s, domain: [d-1, d-2], type: server, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_cost: 4000 USD, renews: true}}, age: 0s}, san: {kind: storage, failures: {f: {mttr: 1h, time_to_failure: weibull(shape=1.5 mean=300h), replaced: {after: 20d, takes: hours(mon-fri@08:00-18:00=15min else=1h)}}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {delay: 1s, write_size: 10GB, bandwidth: 1Gbit/s, replay: 0s}, sessions: sticky}, c: {policy: active_active, members: c-*, backup: c-1}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, serves_at_least: 0 %}}
streams: {to-2: {to: a-2, failures: {cut: {mttr: 1h, afr: 50 %}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
--- # queue-30-492
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true, repair_starts: {needs: domain:d-1}}}, restart: hours(mon-fri@08:00-18:00=15min else=1h), domain: {spread: [d-1, d-2]}, needs_any: b.b-1, needs: san}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, cost: {repair: 4000 USD}}}
groups: {a: {policy: queue, members: a-*, drains: 400/s, mistakes: {share: 90 %, takes: uniform(1min 2h)}}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # primary_replica-30-518
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, needs: san, type: server}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttr: 1h, fit: 1}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {}, sessions: {copies: 2}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, growth: 90 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-1, c-*]}}
streams: {to-2: {to: a-2, failures: {cut: {mttr: 1h, repair_starts: {once_down: one.a-1}, fit: 3}}, lag: inspection(every=10d)}}
crews: {ops: {size: 2, diagnosis: 10min}}
types: {server: {failures: {f: {afr: 5 %, time_to_repair: by(ops 1h)}}}}
--- # primary_replica-30-635
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, runs_on: {hosts: w-*}, capacity: 40/s, domain: [d-1, d-2], restart: hours(mon-fri@08:00-18:00=15min else=1h), needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_starts: {needs: domain:d-1, or_after: hours(mon-fri@08:00-18:00=15min else=1h)}}}, room: {components: 2}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {}}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, growth: 5 %}, t: {from: users, through: a, workload: {reads: 5/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, serves_at_least: 50 %}}
crews: {ops: {size: 1}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}, delay: 30h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # queue-30-960
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, domain: [d-1, d-2], type: server, runs_on: {hosts: [w-3, w-1]}, failures: {f: {mttf: 100h (60h..200h), mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, needs: san}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, destroys_data: false}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, capacity: 400/s}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 100/s}, b: {policy: active_active, members: b-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, downtime_cost: 4 USD/h}}
domains: {"d-[1..2]": {failures: {power: {mttr: 2h, repair_starts: {needs: a}, counts_as: 2, fit: 1}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h, notices_after: exponential(mean=2h)}}
alerts: {down: {watches: s, calls: ops}}
--- # multi_primary-30-1488
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, renews: false, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, capacity: 40/s, runs_on: {hosts: [w-3, w-1], memory: 0B, cpu: 1}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, scaling: {start: uniform(1min 3min)}, budget: {max_unavailable: 1}, sessions: sticky}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 1 %}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 90 %}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
experiments: {x-1: {of: a, when: {every: 2h}, for: 30h, effect: mute}}
work: {upgrade: {of: hosts, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
--- # multi_primary-30-1587
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, capacity: 40/s, type: server, domain: [d-1, d-2], runs_on: {hosts: [w-3, w-1]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, growth: 50 %}}
crews: {others: {response: 10min, diagnosis: lognormal(median=1h p95=4h)}}
types: {server: {failures: {f: {mttr: 2h, fit: 1}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, strike: {mode: f}}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # active_standby-30-55
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: {spread: [d-1, d-2]}, type: server}}
groups: {a: {policy: active_standby, members: a-*, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, effect: silent}}, cost: {repair: 90 USD}}}
crews: {ops: {size: 1}}
alerts: {x-1: {watches: domain:d-2, calls: ops, group_interval: 10min}, down: {watches: a-*, calls: ops}}
types: {server: {failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h)), fit: 3}}}}
--- # primary_replica-30-59
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, needs: san, type: server, capacity: 40/s, domain: [d-1, d-2], maxconn: 1, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}, san: {kind: storage, failures: {f: {mttf: 400h, time_to_repair: 10min}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {mode: synchronous}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, surges: {x-1: {when: {at: 30s, hours: 22:00-06:00}, load: 5 %, lasts: inspection(every=10d)}}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: a, workload: {reads: 50/s}, surges: {x-1: {when: {at: 30s}, load: 5 %, lasts: inspection(every=10d)}}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 90 %}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, degraded: 5 %}}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}, replay: 2h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, needs: san}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
crews: {others: {response: 10min}}
--- # quorum-30-70
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, restart: weibull(shape=1.5 mean=300h), needs: san, capacity: 400/s, runs_on: {hosts: [w-3, w-1]}, domain: [d-1, d-2]}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_starts: {or_after: uniform(1min 2h)}}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*, budget: {max_unavailable: 1}}, c: {policy: active_standby, members: c-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 5/s, writes: 400/s}, serves_at_least: 50 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min, discipline: preemptive, size: 1}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # primary_replica-30-95
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, restart: lognormal(median=1h p95=4h), capacity: 40/s, type: server, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 400h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {mode: asynchronous, delay: 0s}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], needs_any: one.a-5, cost: {run: 90 USD/month}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair_starts: {}, renews: false}}}}
crews: {others: {response: 10min}}
--- # raid-30-98
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: volume, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true, repair_cost: 4000 USD, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, needs: san, capacity: 40/s, runs_on: {hosts: [w-3, w-1]}}, "c-[1..3]": {kind: node, failures: {f: {mttr: 1h, afr: 5 %}}, age: 0s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: exponential(mean=2h), restore: uniform(1min 2h), budget: {max_unavailable: 1}}, c: {policy: quorum, members: c-*}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, downtime_cost: 90 USD/month}}
crews: {ops: {discipline: priority, diagnosis: 1h}, others: {response: 10min}}
costs: {lost_write: 90 USD}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
--- # active_active-30-225
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent, counts_as: f}}, age: 0s, capacity: 40/s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: 2min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {x-2: {hours: 22:00-06:00, days: wed, load: 50 %}}}, t: {from: users, through: a, workload: {reads: 5/s}, profile: {x-2: {hours: 22:00-06:00, days: wed, load: 50 %}}, serves_at_least: 50 %}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
types: {x-1: {capacity: 30/s, room: {cpu: 2}, latency: 1s, in: users, to: a-1}, server: {failures: {f: {mttf: 100h, mttr: 2h, renews: false, repair_cost: 4000 USD, repair: {crew: ops, priority: 2}}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
crews: {others: {response: 10min}, ops: {discipline: priority, diagnosis: 1h}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
alerts: {down: {watches: a, calls: ops}}
--- # active_standby-30-244
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 1h), counts_as: all}}, runs_on: {hosts: [w-3, w-1], moves: false}, needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, effect: crash}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*, sessions: {copies: 2}}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}}
crews: {ops: {size: 1}}
objectives: {rto: 2h, availability: 50 %}
alerts: {down: {watches: a-*, calls: ops, group_wait: 30s}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # raid-30-422
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: volume, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true, repair_cost: 90 USD, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, restart: hours(mon-fri@08:00-18:00=15min else=1h), cost: {buy: 4000 USD}, needs: san}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, age: 1s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: uniform(1min 2h), restore: weibull(shape=1.5 mean=300h)}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, needs: c-3}, u: {from: users, through: c, workload: {reads: 20/s}, reads: a}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], cost: {run: 4 USD/h}}, c: {between: [sw-2, c-*]}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
--- # active_active-30-432
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, type: server, capacity: 60/s, restart: lognormal(median=1h p95=4h), domain: {spread: [d-1, d-2]}, needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, reads: a}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %, profile: {x-1: {days: wed, load: 150 %}}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}, counts_as: all}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, replaced: {after: 20d, takes: exponential(mean=2h)}}}}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: 20min, undone: by(ops 5min)}}}
domains: {"d-[1..2]": {failures: {power: {mttr: 2h, time_to_failure: weibull(shape=1.5 mean=300h)}}}}
--- # active_standby-30-478
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h (60h..200h), time_to_repair: by(ops 1h)}}, restart: 10min, needs: san, age: 0s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, destroys_data: false}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*, detection: {heartbeat: {interval: 1s, agreement: 10min, over: a-*, process_ends: 10min}}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
crews: {ops: {size: 2}}
--- # active_active-30-522
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, capacity: 40/s, type: server}}
groups: {a: {policy: active_active, members: a-*, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: 10min, restart: 2min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, downtime_cost: 4 USD/h, reads: a}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, downtime_cost: 4 USD/h, reads: a, serves_at_least: 50 %}}
types: {server: {failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors, replaced: {after: 10min, takes: inspection(every=10d)}}, f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
crews: {others: {response: 10min, diagnosis: exponential(mean=2h)}, ops: {discipline: preemptive, diagnosis: 1h}}
--- # cache-30-533
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, runs_on: {hosts: w-*}, domain: [d-1, d-2], type: server}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, renews: true}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, replaced: {after: 30h, takes: inspection(every=10d)}}}, cost: {}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*, backup: b-1}, c: {policy: quorum, members: c-*}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, downtime_cost: 90 USD/month}, t: {from: users, through: [a, b], workload: {reads: 5/s}, serves_at_least: 50 %}}
crews: {others: {response: 10min, diagnosis: hours(mon-fri@08:00-18:00=15min else=1h)}, ops: {size: 2}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, effect: errors}}}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}, patches: {of: a, when: {every: 5d}, takes: 20min}}
types: {server: {failures: {f: {mttf: 100h, effect: hang, time_to_repair: by( ops lognormal(median=1h p95=4h))}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
--- # active_active-30-540
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}, effect: crash}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, counts_as: 2}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, age: 1s, domain: [d-1, d-2], needs: san, capacity: 60/s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, backup: a-1}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
crews: {ops: {discipline: priority, diagnosis: 1h, size: 2}, others: {response: 10min}}
work: {x-1: {of: a, when: {every: 10min, day: wed}, takes: weibull(shape=1.5 mean=300h), steps: [{members: 1, pause: hours(mon-fri@08:00-18:00=15min else=1h)}], waits: false}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, age: 0s}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # cache-30-542
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: {spread: [d-1, d-2]}, needs: san, type: server}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, needs_any: b-1}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 50 %}, b: {policy: active_active, members: b-*, detection: {dns: {ttl: 2h}}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
crews: {ops: {size: 2}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, needs: b, age: 1s}}
types: {x-2: {failures: {x-1: {availability: 90 %, mttr: 20h}}, between: a-1, delay: 20d}, server: {failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h)), afr: 50 %}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}}
--- # active_active-30-567
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, runs_on: {hosts: [w-3, w-1], scheduler: a}, capacity: 40/s, type: server, domain: [d-1, d-2], age: 1s}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, overload: {gives_up_after: 20d, longest_wait: 2h, tries_again: 1}, sessions: sticky, scaling: {start: uniform(1min 3min), least: 3}, budget: {max_unavailable: 1}}, hosts: {policy: active_active, members: w-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}, t: {from: users, through: a, workload: {reads: 50/s, sessions: 1}, serves_at_least: 50 %, reads: a}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair_starts: {}}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
work: {upgrade: {of: hosts, when: {every: 5d}, takes: 20min}}
--- # multi_primary-30-606
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: false, repair: {crew: ops, priority: 2}, replaced: {after: 30s, takes: inspection(every=10d), cost: 4000 USD}}, g: {time_to_repair: by(others 30min), effect: crash, afr: 5 %}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, needs: san, capacity: 40/s, age: 0s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair: {crew: ops}}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: 10min, restart: 2min}, scaling: {start: uniform(1min 3min), by: requests}}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, serves_at_least: 90 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min}, ops: {discipline: preemptive, diagnosis: 1h}}
objectives: {}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: by(ops 20min), undone: 5min}}}
--- # raid-30-665
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: volume, type: server, failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h))}}, capacity: 30/s, needs: san, runs_on: {hosts: w-*}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, restart: inspection(every=10d)}, "w-[1..3]": {kind: node, failures: {f: {mttr: 1h, afr: 90 %}}}}
groups: {a: {policy: raid, members: a-*, parity: 2, rebuild: 10min, restore: 10min}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, serves_at_least: 1 %}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 50 %}}
types: {server: {failures: {f: {destroys_data: true, strike: {mode: 2}, availability: 5 %}}}}
crews: {ops: {size: 1, discipline: priority}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # active_active-30-684
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, capacity: 40/s, type: server, cost: {}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: uniform(1min 3min), least: 3, schedule: {x-2: {days: sat-sun, least: 1}}, up_share: 300 %}, sessions: sticky, automatic: 100 %}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, reads: a}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 50/s}, reads: a, serves_at_least: 50 %, growth: 150 %}}
crews: {ops: {size: 2, diagnosis: lognormal(median=1h p95=4h)}}
alerts: {down: {watches: a, calls: ops}}
types: {server: {failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}}}
work: {release: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), bad: {share: 30 %, noticed: 20min, undone: 5min}}}
--- # active_active-30-738
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, runs_on: {hosts: w-*, moves: true}, type: server, capacity: 40/s, needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, renews: false}}, room: {components: 2}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, capacity: 400/s}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: 2min}}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 90 USD/month, writes: hosts, growth: 5 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
types: {server: {failures: }}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, renews: true}}
--- # multi_primary-30-768
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, runs_on: {hosts: w-*, memory: 0B, cpu: 1}, needs: san, capacity: 40/s, domain: {spread: [d-1, d-2]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, cost: {}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, effect: crash}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, budget: {max_unavailable: 1}, scaling: {start: uniform(1min 3min)}}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
work: {upgrade: {of: hosts, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), waits: false}, patches: {of: a, when: {every: 5d}, takes: 20min}}
objectives: {rpo_time: 30h}
crews: {ops: {discipline: priority, diagnosis: 1h}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, restart: hours(mon-fri@08:00-18:00=15min else=1h)}}
--- # pause_minority-30-805
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, g: {time_to_repair: by(others 30min), effect: silent, afr: 5 %}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, capacity: 60/s, domain: [d-1, d-2], needs: san}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, effect: silent}}, forwards: false}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, net_ticktime: 60s}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: a, workload: {reads: 5/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, serves_at_least: 90 %}, u: {from: users, through: c, workload: {reads: 20/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_starts: {or_after: uniform(1min 2h)}}}}}
crews: {others: {response: 10min}, ops: {discipline: preemptive, diagnosis: 1h}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-2, c-*]}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: by(ops 20min), undone: by(ops 5min)}}}
--- # cache-30-839
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, needs: san, runs_on: {hosts: w-*}, type: server}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, counts_as: f, repair_cost: 90 USD}}}, "c-[1..3]": {kind: node, failures: {f: {mttr: 1h, fit: 1}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, replaced: {after: 10min, takes: weibull(shape=1.5 mean=300h)}}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %, warm_up: exponential(mean=2h)}, b: {policy: active_active, members: b-*}, c: {policy: quorum, members: c-*, election: {delay: {takes: hours(mon-fri@08:00-18:00=15min else=1h), handover: 10min}}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min}, ops: {size: 2}}
types: {server: {failures: {f: {afr: 90 %, time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}}}
--- # multi_primary-30-903
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, capacity: 40/s, type: server}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}, sessions: sticky, needs: a-1, scaling: {start: 2min}, overload: {gives_up_after: 10s, tries_again: 2, restarts_after: 10min, restart: 2min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {noon: {hours: 12:00-13:00, load: 200 %}}, serves_at_least: 50 %}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h, repair_cost: 4000 USD, effect: hang}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # cache-30-992
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, capacity: 40/s, runs_on: {hosts: [w-3, w-1]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 5 %, warm_up: lognormal(median=1h p95=4h)}, b: {policy: active_active, members: b-*, automatic: 100 %}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: [a, b], workload: {reads: 50/s, writes: 30/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, serves_at_least: 90 %}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min, rolling: {max_unavailable: 2}}}
crews: {ops: {size: 2}, others: {response: 10min}}
--- # quorum-30-1006
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), time_to_repair: by( ops lognormal(median=1h p95=4h))}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent}}, domain: {spread: [d-1, d-2]}, runs_on: {hosts: w-*}, needs: san}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, counts_as: all}}}}
groups: {a: {policy: quorum, members: a-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, writes: a, downtime_cost: 90 USD/month}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min}, ops: {size: 1}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, restart: 10min}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}, release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: by(ops 5min)}}}
types: {x-3: {failures: {x-2: {mttr: 400h, destroys_data: true, fit: 2}}, from: a-2, write_size: 1kB}}
--- # queue-30-1059
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, runs_on: {hosts: [w-3, w-1]}, domain: [d-1, d-2], type: server, failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, needs: san}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, cost: {}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, counts_as: 1}}, room: {cpu: 3}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: queue, members: a-*, drains: 100/s, need: 2}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, downtime_cost: 4 USD/h}}
crews: {ops: {discipline: priority, diagnosis: 1h, size: 1}, others: {response: 10min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
--- # multi_primary-30-1074
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, type: server, needs: san, failures: {f: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, capacity: 40/s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, mistakes: {share: 90 %, strikes: member, takes: by(ops 20min)}, scaling: {start: uniform(1min 3min)}}, c: {policy: quorum, members: c-*, needs: a-3}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
crews: {ops: {size: 2, response: weibull(shape=1.5 mean=300h), discipline: priority, diagnosis: 1h}, others: {response: 10min}}
types: {server: {failures: {g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # cache-30-1163
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}, degraded: 90 %}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash, destroys_data: false}}, needs: san, capacity: 40/s, domain: {spread: [d-1, d-2]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: errors, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {ops: {discipline: preemptive, diagnosis: 1h}, others: {response: 10min}}
alerts: {down: {watches: s, calls: ops, repeat_interval: 12h, evaluation: 2min}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # pause_minority-30-1192
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, cost: {repair: 90 USD}, needs: one.a-3}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*, need: 1}, c: {policy: active_active, members: c-*, detection: {health_check: {timeout: 10min, errs: 1 %}}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, needs: up.sw-2}, u: {from: users, through: c, workload: {reads: 20/s}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}, c: {between: [sw-1, c-*]}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, repair_starts: {}}}}}
--- # quorum-30-1267
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, domain: [d-1, d-2], cost: {}, runs_on: {hosts: w-*}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*, mistakes: {share: 5 %, takes: uniform(1min 2h), strikes: all}, read_quorum: 2}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, needs: a-2}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
crews: {ops: {size: 2, response: weibull(shape=1.5 mean=300h)}, others: {response: 10min}}
types: {x-2: {failures: {x-1: {time_to_failure: uniform(1min 2h), mttr: 20h}}, age: 0s, capacity: 400/s, runs_on: {hosts: a-1, scheduler: a, evicted_after: inspection(every=10d)}, write_size: 1kB}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # active_active-30-1332
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {time_to_repair: by(ops 1h), fit: 2}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, capacity: 40/s, domain: [d-1, d-2], needs: one.a-2}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, needs: two}}
groups: {a: {policy: active_active, members: a-*, need: 1}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {replaced: {after: 20d, takes: exponential(mean=2h)}, afr: 50 %, time_to_repair: inspection(every=10d)}}}}
crews: {ops: {size: 1, response: weibull(shape=1.5 mean=300h), diagnosis: exponential(mean=2h)}, others: {response: 10min}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # raid-30-1394
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: by(ops 1h)}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, cost: {repair: 90 USD, run: 90 USD/month, buy: 4000 USD}, capacity: 100/s, runs_on: {hosts: [w-3, w-1]}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair: {crew: ops}}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: lognormal(median=1h p95=4h), restore: uniform(1min 2h)}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, reads: a}}
types: {x-1: {cost: {run: 90 USD/month, repair: 4000 USD, buy: 4000 USD}, in: users, to: a-1, mode: asynchronous, replay: 20d, needs: a-1}}
crews: {ops: {size: 1}, others: {response: 10min}}
work: {patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
--- # cache-30-1433
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, renews: true}}, domain: {spread: [d-1, d-2]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, counts_as: all}}, cost: {}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, repair_cost: 90 USD}}, needs: a-3}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %, mistakes: {share: 50 %, takes: lognormal(median=1h p95=4h)}}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, growth: 5 %}, t: {from: users, through: [a, b], workload: {reads: 5/s}, growth: 5 %, serves_at_least: 50 %}}
work: {patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h)}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}}
types: {x-1: {needs_any: b.b-1, cost: {run: 4 USD/h, buy: 90 USD}, capacity: 400/s, forwards: false, mode: synchronous, maxconn: 3}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # primary_replica-30-1481
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, needs: san, type: server, needs_any: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, repair_starts: {once_down: a-3, or_after: exponential(mean=2h), needs: c-2}}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, renews: true}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {}, sessions: sticky}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, serves_at_least: 0 %, profile: {x-1: {hours: 08:00-18:00, days: mon-fri, load: 5 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 90 %}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, replaced: {after: 30s, takes: inspection(every=10d)}, destroys_data: false}}}}
--- # raid-30-1529
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: by(ops 1h)}}, cost: {repair: 4000 USD}, domain: {spread: [d-1, d-2]}, runs_on: {hosts: w-*}, needs: san}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, level: 1, rebuild: exponential(mean=2h), restore: hours(mon-fri@08:00-18:00=15min else=1h)}, c: {policy: quorum, members: c-*, read_quorum: 2}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {x-1: {days: mon-fri, load: 90 %}}}, u: {from: users, through: c, workload: {reads: 20/s}, profile: {x-2: {days: mon-fri, load: 50 %}}}, t: {from: users, through: a, workload: {reads: 5/s, writes: 100/s}, serves_at_least: 90 %}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, repair_starts: {or_after: lognormal(median=1h p95=4h), once_down: san}}}, restart: uniform(1min 2h)}}
costs: {}
crews: {ops: {size: 1}}
--- # active_active-8-1188
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, capacity: 40/s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}, restart: lognormal(median=1h p95=4h)}}
groups: {a: {policy: active_active, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, surges: {x-1: {when: {mean: 20d}, load: 90 %, lasts: hours(mon-fri@08:00-18:00=15min else=1h)}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
--- # multi_primary-8-921
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, needs: san, type: server, domain: {spread: [d-1, d-2]}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h, replaced: {after: 2h, takes: lognormal(median=1h p95=4h)}}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}, automatic: 100 %}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
crews: {ops: {size: 1}}
types: {server: {failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # quorum-8-619
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, type: server}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, needs: c-3}, u: {from: users, through: c, workload: {reads: 20/s}, reads: a}}
crews: {ops: {size: 2}}
types: {x-2: {failures: {x-1: {afr: 5 %, time_to_repair: by(ops 20min), counts_as: 1, destroys_data: true}}, age: 1s, domain: users, cost: {buy: 90 USD}, forwards: false, room: {memory: 10GB}, from: c-2}, server: {failures: {f: {mttf: 100h, time_to_repair: by(ops 1h)}}}}
--- # multi_primary-8-381
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server, capacity: 40/s}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 5 %}, scaling: {start: 2min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # pause_minority-8-715
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, domain: {spread: [d-1, d-2]}, type: server}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
objectives: {availability: 90 %, service_hours: {days: mon-fri}, maintenance: {hours: 08:00-18:00, days: mon-fri}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
--- # raid-8-80
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: volume, failures: {f: {mttr: 2h, destroys_data: true, afr: 5 %}}, cost: {buy: 4000 USD, run: 4 USD/h}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: uniform(1min 2h), restore: uniform(1min 2h)}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
work: {release: {of: a, when: {every: 5d}, takes: 20min, bad: {share: 30 %, noticed: 20min, undone: 5min}}}
--- # cache-8-956
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, domain: [d-1, d-2]}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, renews: true}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: [a, b], workload: {reads: 50/s}, serves_at_least: 50 %}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
experiments: {x-1: {of: a, when: {every: 10min}, for: 10min}}
--- # active_standby-8-820
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, capacity: 60/s}}
groups: {a: {policy: active_standby, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
crews: {ops: {size: 2, diagnosis: inspection(every=10d)}}
types: {x-1: {domain: users, needs: a-*, needs_any: users, maxconn: 3, runs_on: {hosts: a-4, reattach: 0s}, delay: 20d, bandwidth: 1Gbit/s, replay: 30h}}
--- # primary_replica-8-185
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {write_size: 10GB, bandwidth: 50MB/s}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}}
streams: {x-1: {to: a-2, cost: {}, mode: synchronous, write_size: 1kB, failures: {x-2: {availability: 50 %, mttr: 400h, repair_starts: {}}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # raid-8-683
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: volume, runs_on: {hosts: [w-3, w-1]}, type: server}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: uniform(1min 2h), restore: exponential(mean=2h)}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true, replaced: {after: 2h, takes: 10min, cost: 90 USD}}}}}
--- # raid-8-899
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, destroys_data: true}}, domain: {spread: [d-1, d-2]}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: weibull(shape=1.5 mean=300h), restore: hours(mon-fri@08:00-18:00=15min else=1h)}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}, surges: {x-1: {when: {mean: 10min, day: tue}, load: 5 %, lasts: inspection(every=10d)}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, strike: {mode: f}}}}}
--- # quorum-8-97
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, domain: {spread: [d-1, d-2]}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h, renews: false, effect: silent}}}}
groups: {a: {policy: quorum, members: a-*, election: {none: {}}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, growth: 5 %}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
crews: {others: {response: 10min}}
--- # pause_minority-8-1363
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair_cost: 90 USD}}, capacity: 40/s}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, t: {from: users, through: a, workload: {reads: 5/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}, serves_at_least: 90 %}}
types: {x-2: {failures: {x-1: {afr: 5 %, strike: {mode: 50 %}, counts_as: 50 %, renews: false, repair_cost: 4000 USD}}, forwards: true, in: users, mode: semi_synchronous}}
--- # quorum-8-1267
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}}}
groups: {a: {policy: quorum, members: a-*, mistakes: {share: 5 %, takes: uniform(1min 2h)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 90 %}}
crews: {ops: {size: 1}}
types: {x-2: {failures: {x-1: {time_to_failure: uniform(1min 2h), mttr: 20h}}, age: 0s, capacity: 400/s, runs_on: {hosts: a-1, scheduler: a}, write_size: 1kB}}
--- # pause_minority-8-481
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, domain: [d-1, d-2], needs: san, capacity: 40/s}, san: {kind: storage, failures: {f: {mttr: 1h, fit: 1, counts_as: 1}}}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h, replaced: {after: 2h, takes: inspection(every=10d)}}}}}
crews: {ops: {size: 1}}
--- # pause_minority-8-1075
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
work: {x-1: {of: a, when: {at: 20d}, takes: exponential(mean=2h), rolling: {max_unavailable: 50 %, max_surge: 2}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # active_standby-8-298
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, type: server}}
groups: {a: {policy: active_standby, members: a-*, detection: {dns: {after: hours(mon-fri@08:00-18:00=15min else=1h)}}, sessions: {copies: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, surges: {x-1: {when: {at: 2h}, load: 50 %, lasts: weibull(shape=1.5 mean=300h)}}}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}}}
--- # active_active-8-684
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, capacity: 40/s}}
groups: {a: {policy: active_active, members: a-*, scaling: {start: 2min, least: 3}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, reads: a}}
crews: {ops: {size: 2}}
alerts: {down: {watches: a, calls: ops}}
--- # active_active-8-252
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair_starts: {or_after: 10min}}}, capacity: 60/s, cost: {repair: 90 USD}}}
groups: {a: {policy: active_active, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # primary_replica-8-473
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}, renews: false}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {mode: synchronous, replay: 0s}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}, writes: a, profile: {x-1: {load: 5 %}}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # raid-8-1268
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true}}, domain: {spread: [d-1, d-2]}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, level: 1, rebuild: exponential(mean=2h), restore: 10min}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], failures: {x-1: {fit: 2, mttr: 400h}}}}
--- # active_active-8-738
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, replaced: {after: 2h, takes: exponential(mean=2h)}}}, runs_on: {hosts: w-*, moves: true}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, room: {components: 2}}}
groups: {a: {policy: active_active, members: a-*}, hosts: {policy: active_active, members: w-*, provisioning: {start: 3min, least: 2}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
--- # cache-8-1559
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, needs_any: b-2, type: server}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*, needs: b-2}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}}
--- # quorum-8-592
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server, failures: {f: {time_to_repair: by( ops lognormal(median=1h p95=4h))}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {x-1: {load: 150 %}}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
costs: {lost_write: 4000 USD}
crews: {ops: {size: 2}}
--- # multi_primary-8-975
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, capacity: 40/s, cost: {}, type: server}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
faults: [{at: 3d, every: 4d, component: a-1, effect: hang, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
types: {server: {failures: {f: {mttf: 100h, mttr: 2h, counts_as: f, repair_starts: {needs: a}}}}}
--- # quorum-8-304
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
types: {x-2: {failures: {x-1: {afr: 90 %, time_to_repair: hours(mon-fri@08:00-18:00=15min else=1h), renews: true, repair: {crew: users}}}, needs: a-2, forwards: true, in: users, write_size: 10GB, replay: 2h, ship: exponential(mean=2h)}}
--- # pause_minority-8-58
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}, domain: [d-1, d-2]}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, cost: {run: 90 USD/month}}}
--- # multi_primary-8-138
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, sessions: sticky}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s, sessions: 1000}}}
experiments: {x-1: {of: a, when: {every: 20d, day: sun}, victims: 2, for: 20d, effect: hang}}
--- # raid-8-422
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: volume, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true, repair_cost: 90 USD}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: uniform(1min 2h), restore: weibull(shape=1.5 mean=300h)}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2], cost: {run: 4 USD/h}}}
--- # quorum-8-1258
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair_starts: {}, effect: crash}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
experiments: {x-1: {of: a, when: {every: 30s, hours: 22:00-06:00}, for: 30s}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # primary_replica-8-761
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {time_to_repair: by(ops 1h), fit: 2}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {replay: 0s, diverged: rewind}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 90 %, surges: {x-1: {when: {mean: 20d, hours: 08:00-18:00}, load: 50 %, lasts: hours(mon-fri@08:00-18:00=15min else=1h)}}}}
crews: {ops: {size: 1}}
work: {patches: {of: a, when: {every: 5d, hours: 02:00-04:00}, takes: lognormal(median=40min p95=2h), clients_follow: 10s}}
--- # active_standby-8-973
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, domain: [d-1, d-2], capacity: 40/s}}
groups: {a: {policy: active_standby, members: a-*, fails_on_demand: 1 %}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 4 USD/h, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttr: 2h, availability: 50 %}}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
--- # cache-8-1064
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, needs: san, domain: {spread: [d-1, d-2]}}, "b-[1..2]": {kind: node, failures: {f: {mttr: 1h, fit: 2}}}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}, age: 0s}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 50 %}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}, b: {between: [sw-2, b-*]}}
work: {patches: {of: a, when: {every: 5d}, takes: 20min}}
--- # cache-8-1415
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: [a, b], workload: {reads: 5/s}, serves_at_least: 90 %}}
types: {x-1: {domain: users, runs_on: {hosts: a-4, reattach: 1s}, room: {memory: 10GB}, between: a-3, in: users, from: a-4, write_size: 10GB, replay: 10min}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
--- # cache-8-1514
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, capacity: 60/s}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 5 %}, b: {policy: active_active, members: b-*, mistakes: {share: 50 %, takes: hours(mon-fri@08:00-18:00=15min else=1h)}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
crews: {others: {response: 10min}}
objectives: {availability: 90 %}
--- # raid-8-989
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true}}, domain: {spread: [d-1, d-2]}, capacity: 60/s}}
groups: {a: {policy: raid, members: a-*, level: 1, rebuild: 10min, restore: lognormal(median=1h p95=4h), detection: {perfect: {}}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, writes: a, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}, age: 1s}}
--- # raid-8-1394
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: volume, failures: {f: {mttf: 100h, mttr: 2h, destroys_data: true}}, cost: {repair: 90 USD}, capacity: 100/s}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: lognormal(median=1h p95=4h), restore: uniform(1min 2h)}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
types: {x-1: {cost: {run: 90 USD/month, repair: 4000 USD}, in: users, to: a-1, mode: asynchronous}}
--- # multi_primary-8-318
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}, cost: {}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
streams: {to-2: {to: a-2, failures: {cut: {mttf: 200h, mttr: 1h}}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # cache-8-794
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}, domain: [d-1, d-2], runs_on: {hosts: [w-3, w-1]}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 50 %}, b: {policy: active_active, members: b-*, automatic: 100 %}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttr: 2h, repair_cost: 4000 USD, fit: 1}}}}
crews: {ops: {size: 2}}
--- # pause_minority-8-1048
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: exponential(mean=2h)}}, runs_on: {hosts: w-*}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {every: 30h, hours: 22:00-06:00}, load: 150 %, lasts: lognormal(median=1h p95=4h)}}}}
--- # active_active-8-1458
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair_cost: 4000 USD}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: errors}}, domain: [d-1, d-2], capacity: 30/s, cost: {run: 4 USD/h}}}
groups: {a: {policy: active_active, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
crews: {others: {response: 10min}}
--- # quorum-8-1492
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttr: 2h, fit: 2, replaced: {after: 30h, takes: exponential(mean=2h)}}}, capacity: 40/s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-1: {when: {mean: 20d}, load: 90 %, lasts: uniform(1min 2h)}}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
--- # primary_replica-8-1499
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server}}
groups: {a: {policy: primary_replica, members: a-*, replication: {delay: 0s, replay: 1s, empty_primary: followed}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
types: {server: {failures: {f: {mttr: 2h, destroys_data: true, afr: 5 %, repair_cost: 4000 USD}}}}
--- # raid-8-44
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: volume, cost: {}, type: server, domain: [d-1, d-2]}}
groups: {a: {policy: raid, members: a-*, level: 1, rebuild: inspection(every=10d), restore: exponential(mean=2h)}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
types: {server: {failures: {f: {mttr: 2h, destroys_data: true, time_to_failure: 10min}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
costs: {lifetime: 10y}
--- # active_active-8-234
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, capacity: 60/s}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_active, members: a-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}, u: {from: users, through: c, workload: {reads: 20/s}}}
experiments: {x-1: {of: c, when: {every: 30s}, for: 30h, serves: 0 %}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
--- # primary_replica-8-527
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: 10min}}}}
groups: {a: {policy: primary_replica, members: a-*, replication: {lag: weibull(shape=1.5 mean=300h), resync: 1Gbit/s, data: 1kB}, reads: primary}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
--- # pause_minority-8-976
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, serves_at_least: 0 %}}
types: {x-1: {needs_any: a-*, runs_on: {hosts: a-*, evicted_after: exponential(mean=2h), moves: false}, from: a-1, delay: 20d, ship: weibull(shape=1.5 mean=300h), restart: weibull(shape=1.5 mean=300h)}}
faults: [{at: 3d, every: 4d, component: a-1, effect: silent, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-1]}, trunk: {between: [sw-1, sw-2]}}
--- # multi_primary-8-1020
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, capacity: 40/s, maxconn: 2}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 90 %}, scaling: {start: 2min}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, surges: {x-2: {when: {at: 30h}, load: 150 %, lasts: inspection(every=10d)}}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 50 %}}
--- # cache-8-1037
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}}, "b-[1..2]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: cache, members: a-*, hit_ratio: 90 %}, b: {policy: active_active, members: b-*, detection: {health_check: {connect_timeout: 30h, fall: 6, observed_errors: 2, down_interval: 20d}}}}
services: {s: {from: users, through: [a, b], workload: {writes: 20/s, reads: 60/s}}}
--- # multi_primary-8-1245
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttr: 2h, afr: 50 %}}, capacity: 40/s, domain: {spread: [d-1, d-2]}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}, scaling: {start: uniform(1min 3min), down_tolerance: 10 %, up_share: 100 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 250 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
--- # quorum-8-241
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, runs_on: {hosts: w-*}, needs: san}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h, repair_starts: {once_down: a}}}, age: 0s}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}}
--- # active_standby-8-397
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: crash}}, age: 0s, runs_on: {hosts: [w-3, w-1]}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}, "w-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: active_standby, members: a-*, failback: none}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, writes: c}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {others: {response: 10min}}
--- # pause_minority-8-760
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h, repair: {crew: ops, priority: 2}}, urgent: {mttr: 3h, repair: {crew: ops, priority: 1}, time_to_failure: weibull(shape=1.5 mean=300h)}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, cost: {run: 90 USD/month}}}
groups: {a: {policy: pause_minority, members: a-*}, c: {policy: active_standby, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
crews: {ops: {discipline: preemptive, diagnosis: 1h}}
--- # active_standby-8-811
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, time_to_repair: by( ops lognormal(median=1h p95=4h))}}}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, restart: uniform(1min 2h)}}
groups: {a: {policy: active_standby, members: a-*}, c: {policy: active_active, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, u: {from: users, through: c, workload: {reads: 20/s}}}
experiments: {x-1: {of: c, when: {every: 10min}, for: 30h}}
crews: {ops: {size: 1}}
--- # active_active-8-900
nines: 1
components: {users: {kind: client}, "a-[1..3]": {kind: node, type: server}}
groups: {a: {policy: active_active, members: a-*, needs: a-2}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, downtime_cost: 4 USD/h}}
faults: [{at: 3d, every: 4d, component: a-1, effect: crash, for: 40min}, {at: 73h, phase: 10min, every: 2d, component: a-2, for: 5min}]
crews: {others: {response: 10min}}
types: {server: {failures: {f: {mttf: 100h (60h..200h), mttr: 2h}, g: {mttf: 150h, time_to_repair: by(others 30min), effect: silent, renews: true}}}}
--- # quorum-8-1573
nines: 1
components: {users: {kind: client}, "a-[1..5]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}, needs: san}, san: {kind: storage, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {x-1: {load: 5 %, days: mon-fri, hours: 22:00-06:00}}}, t: {from: users, through: a, workload: {reads: 50/s}, profile: {x-1: {load: 5 %, days: mon-fri}}, serves_at_least: 50 %}}
objectives: {rto: 2h}
--- # raid-8-1574
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: volume, failures: {f: {mttf: 100h (60h..200h), destroys_data: true, time_to_repair: by(ops 1h)}}, capacity: 60/s, domain: [d-1, d-2]}}
groups: {a: {policy: raid, members: a-*, parity: 1, rebuild: inspection(every=10d), restore: lognormal(median=1h p95=4h), mistakes: {share: 5 %, takes: inspection(every=10d)}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}}}
domains: {"d-[1..2]": {failures: {power: {mttf: 300h, mttr: 2h}}}}
crews: {ops: {size: 1}}
--- # pause_minority-8-1588
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, type: server}, "c-[1..3]": {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}}
groups: {a: {policy: pause_minority, members: a-*}, c: {policy: quorum, members: c-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, reads: a}, u: {from: users, through: c, workload: {reads: 20/s}}}
types: {server: {failures: {f: {mttf: 100h, mttr: 2h}}}}
experiments: {x-1: {of: a, when: {every: 30s, hours: 22:00-06:00}, for: 20d}}
--- # quorum-8-178
nines: 1
components: {users: {kind: client}, "a-[1..4]": {kind: node, failures: {f: {mttf: 100h, mttr: 2h}}}}
groups: {a: {policy: quorum, members: a-*}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 50/s}, serves_at_least: 90 %}}
types: {x-1: {domain: users, room: {components: 2}, between: a-3, to: a-1, lag: uniform(1min 2h), delay: 10min, every: inspection(every=10d)}}
--- # multi_primary-8-336
nines: 1
components: {users: {kind: client}, "a-[1..2]": {kind: node, failures: {f: {mttf: 100h (60h..200h), mttr: 2h}}}, "sw-[1..2]": {kind: switch, failures: {f: {mttf: 400h, mttr: 1h}}}}
groups: {a: {policy: multi_primary, members: a-*, replication: {conflicts: 50 %}}}
services: {s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}}, t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 50 %}}
experiments: {x-1: {of: a, when: {mean: 30h}, for: 10min, serves: 0 %}}
links: {up: {between: [users, sw-*]}, one: {between: [sw-1, a-*]}, two: {between: [sw-2, a-*]}, trunk: {between: [sw-1, sw-2]}}
