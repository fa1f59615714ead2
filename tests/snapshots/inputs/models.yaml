nines-study: 1
title: Which model, & how many "servers"
topology: net.yaml
catalogue: prices.yaml
factors:
  servers: {count: "web-[1..3]", values: [1, 2, 4]}
  <model>: {part: types.server, of: [basic, strong]}
runs: 1280
precision: 15 %
precision_of: outages
horizon: 1month
seed: 3
measures: [unavailability, outages_per_year, response_time_s, cost_per_year]
