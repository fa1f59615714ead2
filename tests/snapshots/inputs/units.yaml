nines: 1
components:
  users: {kind: client}
  a-1: {kind: node, failures: {x: {mttf: 90, mttr: 05min}, y: {mttf: 1.5 days, mttr: 4hours}, z: {availability: 0.9995, mttr: 1h}}}
  a-2: {kind: node, capacity: 100, failures: {x: {mttf: 60d..120d, mttr: 1h 30min}, y: {afr: "5", mttr: -1h}, z: {fit: 1_000, mttr: 2H}}}
  a-3: {kind: node, capacity: "1,500/s", cost: {buy: 4.000 EUR, run: 90 EUR}, failures: {x: {mttf: 1e999d, mttr: 3 mins}}}
  a-4: {kind: node, capacity: 90/sec, maxconn: 1.5, cost: {buy: 300 euro}, failures: {x: {mttf: 30d (40d..60d), mttr: 2h (1h..3x)}}}
  b-1: {kind: node, failures: {x: {time_to_failure: weibul(shape=2 mean=1y), time_to_repair: lognormal(median=3h p95=1h)}}}
  b-2: {kind: node, failures: {x: {time_to_failure: "weibull(shape=2, mean=1y)", time_to_repair: lognormal(mean=3h)}}}
  b-3: {kind: node, failures: {x: {time_to_failure: gamma(mean=2h cv=0.5, time_to_repair: uniform(3h 1h)}}}
  b-4: {kind: node, failures: {x: {time_to_failure: mixture(50%=1h 40%=2h), time_to_repair: hours(mon-fri=1h)}}}
  b-5: {kind: node, failures: {x: {time_to_failure: erlang(k=1.5 mean=1h), time_to_repair: hours(else=1h mon=2h)}}}
  b-6: {kind: node, failures: {x: {time_to_failure: sum(1h), time_to_repair: "sum(1h by(ops 1h))"}}}
  b-7: {kind: node, failures: {x: {time_to_failure: triangular(1h 5h 2h), time_to_repair: on_call(answers=5min)}}}
  b-8: {kind: node, failures: {x: {time_to_failure: empirical(0s 0s), time_to_repair: empirical(file=none.csv)}}}
  b-9: {kind: node, failures: {x: {time_to_failure: alert(for=10min scrape=6min), time_to_repair: weibull(shape=2 mean=1h shape=3)}}}
groups: {a: {policy: active_active, members: [a-*, b-*]}}
services: {s: {from: users, through: a}}
objectives: {availability: 100 %, rpo: 5, rto: 4h 20min}
