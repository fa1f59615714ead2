# yaml-language-server: $schema=../topology.schema.json
# Topic: purchases
# Does a second UPS or PDU pay? Set the cost of downtime and the quotes, then plan.
nines: 1
title: Buy the power for a server room
source: placeholder  # delete this line once the prices are your quotes
services:
  office: {from: users, through: room, downtime_cost: 2000 EUR/h}
types:
  generator: {mttf: 1100h, mttr: 18h, depends_on: grid, ride_through: 48h,  # the fuel
              cost: {buy: 25000 EUR, run: 150 EUR/month}}
  ups: {part: ups, ride_through: 30min, cost: {buy: 8000 EUR, run: 600 EUR/y}}
  pdu: {mttf: 50y, mttr: 4h, cost: {buy: 900 EUR}}
objectives: {availability: 99.99 %}
costs: {lifetime: 10y}
components:
  users: {kind: client}
  grid: {part: mains-us}
  generator-1: {type: generator}
  ups-1: {type: ups, depends_on: power}
  pdu-1: {type: pdu, depends_on: ups-1}
  room: {depends_on: pdu-1, failures: {}}
groups:  # the generator's rates are those of the example ups-and-generator
  power: {policy: active_standby, members: [grid, generator-1], dormancy: 0 %,
          fails_on_demand: 0.94 %, detection: perfect, failover: 15s, failback: automatic}
