nines-study: 1
title: A study in another folder than its topology
topology: ../dots.yaml
factors:
  here: {path: components.db.failures.crash.mttr, values: [2h]}
  there: {path: components.db.eu.failures.crash.mttr, values: [3h, 9h]}
runs: 64
horizon: 30d
