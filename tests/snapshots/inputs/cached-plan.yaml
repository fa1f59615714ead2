nines-study: 1
topology: cached.yaml
factors: {load: {path: services.shop.workload.reads, values: [70/s, 150/s]}}
objectives: {availability: 99.9 %}
