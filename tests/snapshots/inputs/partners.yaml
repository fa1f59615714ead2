nines-study: 1
topology: shops.yaml
runs: 64
horizon: 9d
measures: [response_time_s, outages_per_year]
