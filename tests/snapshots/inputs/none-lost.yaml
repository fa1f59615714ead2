nines-study: 1
title: Web servers that never fail, before databases that hardly do
topology: archive.yaml
factors:
  web: {count: "web-[1..2]", values: [1, 2, 3]}
objectives: {lost_writes_per_year: 1000000}
