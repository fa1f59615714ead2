nines: 1
components: {users: {kind: client}, s: {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}}
groups: {g: {policy: active_active, members: s}}
services: {t: {from: users, through: g}}
objectives: {durability: 99.999 %}
