# 10,000 designs. Run it into a store, and pass that to nines_gui_bench.
nines-study: 1
topology: pair.yaml
runs: 64
horizon: 30d
factors:
  failover: {path: groups.db.failover, range: {from: 1s, to: 100s, steps: 100}}
  lag: {path: groups.db.replication.lag, range: {from: 1s, to: 100s, steps: 100}}
