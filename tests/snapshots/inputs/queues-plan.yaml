nines-study: 1
topology: queues.yaml
factors: {drains: {path: groups.jobs.drains, values: [70/s, 75/s]}}
objectives: {availability: 99 %}
