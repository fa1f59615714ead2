# Blocks, wide indents, an alias, a crew in laws, and a domain with the name of a component.
nines: 1
components:
    users: {kind: client}
    node-[08..11]a:
        kind: node
        domain:
            - twin
            - 방
        failures:
            crash:
                mttf: 40d
                time_to_repair: by(ops 2h)
    spare: &spare {kind: node}
    other: *spare
    twin: {kind: node, domain: twin}
domains: {twin: {}, 방: {}}
groups:
    together:
        policy: active_active
        members:
            - node-*
            - twin
        need: 2
services: {shop: {from: users, through: together}}
crews: {ops: {size: 1}}
alerts: {down: {watches: together, calls: ops}}
faults:
    - {when: {at: 3d}, of: twin, for: 2h}
    - {when: {at: 5d}, of: node-09a, for: 1h}
layout: {users: [0, 0], node-08a: [130, 0], node-09a: [260, 0], node-10a: [390, 0], node-11a: [520, 0], spare: [130, 130], other: [260, 130], twin: [390, 130]}
