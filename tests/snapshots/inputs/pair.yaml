nines: 1
components: {users: {kind: client}, "n-[1..2]": {kind: node, failures: {f: {mttf: 9000h, mttr: 3h}}}}
groups: {g: {policy: active_active, members: n-*}}
services: {s: {from: users, through: g}}
