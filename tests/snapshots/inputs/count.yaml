nines-study: 1
topology: crew.yaml
factors:
  nodes: {count: "n-[1..3]", values: [2, 3]}
  repairs: {path: "components.n-[1..3].failures.crash.mttr", values: [2h, 9h]}
runs: 64
horizon: 90d
