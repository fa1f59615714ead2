# Keys that generate.cpp does not come upon by itself.
--- # stocked-spares
nines: 1
crews: {ops: {size: 1, spares: 2, resupply: 3d, cost: {spare: 300 USD}}}
components: {users: {kind: client}, "d-[1..6]": {kind: volume, failures: {f: {mttf: 400h, mttr: 2h, destroys_data: true, repair: {crew: ops}}}}}
groups: {g: {policy: raid, level: 50, set_size: 3, members: d-*, rebuild: 9h, restore: 1d}}
services: {s: {from: users, through: g}}
layout: {users: [0, 0], d-1: [200, 0]}
