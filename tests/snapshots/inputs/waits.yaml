nines-study: 1
topology: crew.yaml
factors:
  wait: {path: "components.n-[1..3].failures.crash.mttr", range: {from: 0s, to: 10min, steps: 3}}
runs: 64
horizon: 1d
