parts:
  basic: {capacity: 50/s, failures: {crash: {mttf: 10d, mttr: 1h}}, cost: {buy: 500 USD}}
  strong: {capacity: 90/s, failures: {crash: {mttf: 40d, mttr: 1h}}, cost: {buy: 1500 USD, run: 2 USD/d}}
