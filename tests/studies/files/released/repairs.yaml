# Each store in this folder is this study, run by the release of that commit. The CSV file beside it
# is that release's export.
nines-study: 1
topology: servers.yaml
factors:
  repair: {path: types.server.failures.crash.mttr, values: [6h, 12h]}
runs: 128
