nines-study: 1
title: To buy or to rent
topology: orders.yaml
factors:
  servers: {count: "web-[1..2]", values: [1, 2]}
  they are:
    choices:
      bought: {"components.web-[1..2].cost.buy": 2400 EUR}
      rented: {"components.web-[1..2].cost.run": 1 EUR/d}
objectives: {availability: 99.9 %, outages_per_year: 5}
plan: {tolerance: 10 %, confidence: 90 %, cost_tolerance: 300 EUR/y}
