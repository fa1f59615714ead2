nines-study: 1
title: Which is good enough cannot be told from so few runs
topology: counters.yaml
factors: {desks: {count: "desk-[1..2]", values: [1, 2, 3]}}
objectives: {request_availability: 99.72 %, availability: 90 %}
plan: {runs_at_most: 1280, tolerance: 0.1 %}
