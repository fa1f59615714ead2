# Comments stand everywhere, and a rack is mentioned by its whole name.
nines: 1
components:
  # who asks
  users: {kind: client}  # people
  # who serves
  web-1: {kind: node, domain: rack-1}  # the old one
  web-2: {kind: node, domain: rack-2, needs: [web-1, domain:rack-1]}
  hub: {kind: switch}

# where they stand
domains:
  rack-1: {}  # on the left
  rack-2: {}  # on the right

crews: {ops: {size: 1}}
alerts:
  dark: {watches: domain:rack-1, calls: ops}
  dusty: {watches: [domain:rack-1, domain:rack-2], calls: ops}
faults:
  - {at: 3d, component: domain:rack-1, for: 1h}
  - {at: 5d, component: domain:rack-2, for: 1h}

# These places were chosen by hand.
# Leave them as they are.
layout:
  users: [0, 0]
  hub: [130, 0]
  web-1: [300, 0]  # beside the door
  web-2: [430, 0]
