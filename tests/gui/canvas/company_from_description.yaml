# The company, written from its description and the manual only,
# independently of the GUI.
nines: 1
components:
  users: {kind: client}
  isp-[1..2]: {kind: internet, failures: {outage: {mttf: 180d, mttr: 4h}}}
  fw-[1..2]: {kind: firewall, failures: {hardware: {mttf: 5y, mttr: 8h}}}
  switch-1: {kind: switch, failures: {hardware: {mttf: 10y, mttr: 8h}}}
  host-[1..3]: {kind: node, failures: {hardware: {mttf: 3y, mttr: 8h}}}
  nas: {kind: storage, failures: {volume: {mttf: 20y, mttr: 1d, destroys_data: true}}}
  backup: {kind: storage, failures: {hardware: {mttf: 5y, mttr: 1d}}}
  web-[1..3]: {runs_on: {hosts: host-*}, data_on: nas, failures: {crash: {mttf: 90d, mttr: 10min}}}
  db-[1..2]: {runs_on: {hosts: host-*}, data_on: nas, failures: {crash: {mttf: 180d, mttr: 30min}}}
links:
  access: {between: [users, isp-*], failures: {}}
  line-1: {between: [isp-1, fw-*], failures: {}}
  line-2: {between: [isp-2, fw-*], failures: {}}
  uplink: {between: [fw-*, switch-1], failures: {}}
  host-cable: {between: [switch-1, host-*], failures: {}}
  nas-cable: {between: [switch-1, nas], failures: {}}
  backup-cable: {between: [switch-1, backup], failures: {}}
groups:
  web: {policy: active_active, members: web-*, min_healthy: 2}
  db:
    policy: primary_replica
    members: db-*
    replication: {mode: asynchronous, lag: 1s}
    backup: {every: 1d, ship: 1h, restore: 4h, by: backup}
services:
  company: {from: users, through: [web, db]}
