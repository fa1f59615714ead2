nines: 1
components: {users: {kind: client}, "n-[1..2]": {kind: node, capacity: 9/s, failures: {f: {time_to_failure: empirical(10h 30h 35h 80h), time_to_repair: empirical(1h 2h 9h)}, slow: {mttf: 20h, mttr: 9h, degraded: 50 %}}}}
groups: {g: {policy: active_active, members: n-*}}
services: {s: {from: users, through: g}}
