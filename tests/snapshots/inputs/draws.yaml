nines-study: 1
topology: desks.yaml
factors:
  repair: {path: "components.desk-[1..2].failures.crash.mttr", range: {from: 1h, to: 9h, steps: 3}}
  share: {path: services.mail.serves_at_least, range: {from: 90 %, to: 99.99 %, steps: 4, scale: logarithmic}}
  copies: {count: "desk-[1..2]", range: {from: 1, to: 3, steps: 3}}
sweep: {latin_hypercube: {designs: 6}}
runs: 64
horizon: 1d
