# yaml-language-server: $schema=../study.schema.json
#
# Is a third database node worth it? With two, one synchronous replica must answer, or writes wait;
# with three, either may. Look at the downtime, at what a longer repair does to it, and at the price.
nines-study: 1
title: Is a third database node worth it?
topology: topologies/database-with-prices.yaml

factors:
  nodes:  {count: "pg-[1..3]", values: [2, 3, 4]}
  repair: {path: types.postgres-server.failures.hardware.mttr, values: [4h, 24h]}

