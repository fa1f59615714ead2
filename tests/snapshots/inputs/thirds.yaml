nines-study: 1
title: Made in parts
topology: counters.yaml
factors: {load: {path: services.sales.workload.reads, values: [10/min, 15/min, 9/min]}}
runs: 320
horizon: 30d
