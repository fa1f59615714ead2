nines-study: 1
topology: desks.yaml
factors: {repairs: {path: "components.desk-[1..2].failures.crash.mttr", values: [-1h, 1h, -2h, soon, 3 m, 9, never, 0h, 1kg]}}
runs: 64
horizon: 1d
