nines-study: 1
title: How long the longest outages are
topology: crew.yaml
factors: {repairs: {path: "components.n-[1..3].failures.crash.mttr", values: [4h, 12h]}}
runs: 640
horizon: 60d
measures: [outage_duration_s, downtime_per_year_s]
