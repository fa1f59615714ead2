nines-study: 1
topology: desks.yaml
sweep: one_at_a_time
factors:
  a: {path: components.files.failures.disc.mttr, values: [1h]}
  b: {path: groups.desk.need, values: [1, 2]}
  c: {count: "desks-[1..2]", values: [1]}
  d: {count: "desk-[1..2]", values: [0, 2, two]}
  e: {path: components.files.failures.disk.mttr, range: {from: 5h, to: 2h, steps: 3}}
  f: {path: components.files.failures.disk.mttf, range: {from: 5h, to: 2 %, steps: 3}}
  g: {path: groups.desks.need, range: {from: 1, to: 3, steps: 5}}
  h: {part: types.server, of: [big]}
  i: {path: services.mail.workload, values: [{reads: 5/s}]}
  j: {path: services.mail.workload.reads, values: [6/s, 6/s]}
  k: {path: services.mail.workload.writes, values: [6/s]}
  l: {path: components.files.failures.disk.mttr}
  m: {choices: {x: 5, y: {services.mail.growt: 1 %}}}
  n: {count: "desk-[1..2]", part: types.a, values: [1]}
  runs: {path: objectives.rto, values: [1h], range: {from: 1h, to: 2h, steps: 2}}
measures: [availability, downtme_per_year_s, availability]
precision_of: outages
plan: {cost_tolerance: 5 USD/y}
experiment: kill
horizon: 9d
objectives: {nines: -1, response_time_s: 5}
