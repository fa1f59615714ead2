nines-study: 1
title: What happens once
topology: counters.yaml
factors: {jams: {path: "components.desk-[1..2].failures.jam.mttf", values: [20d, 40d]}}
runs: 640
horizon: 30d
measures: [outages_per_year, downtime_per_year_s]
