nines-study: 1
title: How soon servers are repaired
topology: shops.yaml
factors:
  repair: {path: "components.web-[1..4].failures.crash.mttr", values: [1h, 30h]}
runs: 640
