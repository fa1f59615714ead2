nines-study: 1
title: Servers of both services
topology: shops.yaml
factors:
  web: {count: "web-[1..4]", values: [2, 3, 4]}
  api: {count: "api-[1..3]", values: [1, 2, 3]}
