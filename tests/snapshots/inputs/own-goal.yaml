nines-study: 1
topology: ledgers.yaml
factors: {desks: {count: "desk-[1..2]", values: [1, 2]}}
objectives: {availability: 99 %}
