nines-study: 1
topology: spare.yaml
factors: {load: {path: services.shop.workload.reads, values: [90/s, 105/s, 140/s]}}
objectives: {availability: 99.9 %}
