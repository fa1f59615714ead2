# Designs whose long outages only copies of runs see, beside one that needs none.
nines-study: 1
topology: pair.yaml
factors:
  life: {path: types.server.failures.crash.mttf, values: [60d, 3y, 30y]}
