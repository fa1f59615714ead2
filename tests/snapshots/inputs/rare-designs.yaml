nines-study: 1
topology: rare.yaml
seed: 0
