nines-study: 1
topology: crew.yaml
factors: {nodes: {count: "n-[1..3]", values: [2, 4]}}
runs: 128
horizon: 90d
