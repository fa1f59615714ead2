# Hundreds of nodes in rooms of several sizes, and some in none; no places are written.
nines: 1
components:
  users: {kind: client}
  one-[1..90]: {kind: node, domain: one}
  two-[1..9]: {kind: node, domain: two}
  three-[1..20]: {kind: node, domain: three}
  four-[1..4]: {kind: node, domain: four}
  five-[1..7]: {kind: node, domain: five}
  six-[1..3]: {kind: node, domain: six}
  seven-[1..17]: {kind: node, domain: seven}
  loose-[1..60]: {kind: node}
domains: {one: {}, two: {}, three: {}, four: {}, five: {}, six: {}, seven: {}}
groups: {everyone: {policy: active_active, members: one-*}}
services: {shop: {from: users, through: everyone}}
