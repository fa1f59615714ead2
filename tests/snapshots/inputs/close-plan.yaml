nines-study: 1
title: Surely open often enough, and just good enough for requests
topology: counters.yaml
factors: {desks: {count: "desk-[1..2]", values: [3, 2]}}
objectives: {request_availability: 99.7 %}
plan: {tolerance: 1 %}
