nines-study: 1
title: How often hosts fail
topology: takeovers.yaml
factors: {hosts: {path: "components.lb-[1..2].failures.host.mttf", values: [1y, 2y, 9d]}}
runs: 640
