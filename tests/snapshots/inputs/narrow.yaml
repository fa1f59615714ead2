nines: 1
components: {users: {kind: client}, "d-[1..2]": {kind: node, failures: {f: {mttf: 60h, mttr: 1h}}}}
groups: {g: {policy: primary_replica, members: d-*, detection: heartbeat, takeover: 10s, replication: {mode: synchronous, bandwidth: 95kB/s, write_size: 1kB}}}
services: {s: {from: users, through: g, workload: {writes: 50/s}}, t: {from: users, through: g, workload: {writes: 40/s}, profile: {noon: {hours: 11:30-13:15, load: 80 %}}}}
