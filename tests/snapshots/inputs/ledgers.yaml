nines: 1
components: {users: {kind: client}, "desk-[1..2]": {kind: node, failures: {jam: {mttf: 50d, mttr: 5h}}, cost: {run: 10 GBP/month}}}
groups: {desks: {policy: active_active, members: desk-*}}
services: {sales: {from: users, through: desks}}
objectives: {availability: 99.9999 %}
