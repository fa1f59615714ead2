nines: 1
components: {users: {kind: client}, a: {kind: node, failures: {long: {mttf: 900000y, mttr: 9d}, short: {mttf: 900000y, mttr: 1h}}}, "n-[1..2]": {kind: node, failures: {f: {mttf: 1y, mttr: 5h}}}}
groups: {g: {policy: active_active, members: n-*}, h: {policy: active_active, members: a}}
services: {s: {from: users, through: [g, h]}}
