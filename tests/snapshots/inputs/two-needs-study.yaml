# One server is up 99 % of the time, two 99.99 %: one for loose, two for strict.
nines-study: 1
topology: two-needs.yaml
factors:
  a: {count: "a-[1..2]", values: [1, 2]}
  b: {count: "b-[1..2]", values: [1, 2]}
objectives: {availability: 98 %}
