# yaml-language-server: $schema=../study.schema.json
#
# A repair contract: four hours, or the next business day? Three downtime costs show where the dear
# contract begins to pay: compare `cost_per_year` of designs with the same cost of downtime.
#
# Sources of the figures: "next business day" is what makers of servers sell as their basic service
# level, "4 h" as the one above it. A failure that comes at any hour of the week waits for the next
# working day about noon: four days in seven a day, Friday three days, Saturday two, Sunday one. What
# the contracts cost is a round number of the size of list prices of 2024.
nines-study: 1
title: A repair within 4 h, or on the next business day?
topology: topologies/shop-with-prices.yaml

factors:
  contract:
    choices:
      next business day:
        types.web-server.failures.hardware.time_to_repair: mixture(71.4%=uniform(18h 30h) 14.3%=uniform(42h 54h) 14.3%=uniform(66h 78h))
        types.web-server.cost.run: 60 USD/month
      4 h:
        types.web-server.failures.hardware.time_to_repair: uniform(2h 6h)
        types.web-server.cost.run: 95 USD/month
  spare web server: {count: "web-[1..3]", values: [2, 3]}
  downtime cost: {path: services.shop.downtime_cost, values: [200 USD/h, 2000 USD/h, 20000 USD/h]}

measures: [unavailability, downtime_per_year_s, outages_per_year, cost_per_year, downtime_cost_per_year]
