nines-study: 1
topology: counters.yaml
factors:
  desks: {count: "desk-[1..2]", range: {from: 1, to: 3, steps: 3}}
  tills: {path: components.till.cost.run, values: [5 GBP/month]}
  load: {path: services.sales.workload.reads, values: [10/min, 50/min, 60/min, 70/min, 4200/h]}
objectives: {response_time_s: 10s, request_availability: 90 %}
