nines-study: 1
title: Servers of both services, by how often they are down
topology: shops.yaml
factors:
  web: {count: "web-[1..4]", values: [2, 3, 4]}
  api: {count: "api-[1..3]", values: [2, 3]}
objectives: {outages_per_year: 4, downtime_per_year_s: 2h}
