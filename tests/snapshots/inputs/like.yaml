nines-study: 1
topology: net.yaml
factors: {server: {part: types.server, of: [same, better]}}
parts:
  same: {like: server}
  better: {like: server, failures: {crash: {mttf: 40d}}}
runs: 64
horizon: 9d
