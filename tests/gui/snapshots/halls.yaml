# Two halls, whose switches stand in neither; each link is written from the switch to the server.
nines: 1
components:
  users: {kind: client}
  west: {kind: switch}
  middle: {kind: switch}
  east: {kind: switch}
  west-[1..2]: {kind: node, domain: left}
  east-[1..2]: {kind: node, domain: right}
domains: {left: {}, right: {}}
links:
  door: {between: [users, middle]}
  line: {between: [west, middle]}
  pair-[1..2]: {between: [middle, east]}
  in-west: {between: [west, west-*]}
  in-east: {between: [east, east-*]}
groups: {serving: {policy: active_active, members: [west-*, east-*]}}
services: {shop: {from: users, through: serving}}
