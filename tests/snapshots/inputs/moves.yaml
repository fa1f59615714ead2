nines-study: 1
title: What a "move" changes, <in short>
topology: desks.yaml
sweep: one_at_a_time
factors:
  "=jams, a day": {path: components.-printer.failures.jam.mttf, values: [20d, 30d]}
  disks: {path: components.files.failures.disk.mttr, range: {from: 4h, to: 16h, steps: 3, scale: logarithmic}}
  'who "helps"':
    choices:
      "nobody, ever": {"components.desk-[1..2].failures.crash.mttr": 20h}
      -5 %: {"components.desk-[1..2].failures.crash.mttr": 1.9h, components.-printer.failures.jam.mttr: 142.5min}
runs: 1280
horizon: 90d
confidence: 90 %
