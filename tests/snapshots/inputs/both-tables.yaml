nines: 1
components: {users: {kind: client}, "n-[1..6]": {kind: node, capacity: 30/s, failures: {f: {mttf: 60d (50d..90d), time_to_repair: sum(empirical(file=ages.txt) 5min empirical(file=repairs.csv))}, slow: {mttf: 60d, mttr: 3h, degraded: 50 %}}}}
groups: {g: {policy: quorum, members: n-*, shards: 2, copies: 3}}
services: {s: {from: users, through: g, workload: {writes: 10/s}}}
faults: [{at: 1d, component: n-1, mode: slow, for: 2d}, {at: 1d, component: n-2, mode: f, for: 2d}]
