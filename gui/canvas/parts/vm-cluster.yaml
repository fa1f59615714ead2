# Guests get their restart times from topologies/editing/operations/default_settings.hpp.
components:
  host-1: {kind: node, part: server-x86, restart: 5min, source: {restart: round}}
  host-2: {kind: node, part: server-x86, restart: 5min, source: {restart: round}}
  host-3: {kind: node, part: server-x86, restart: 5min, source: {restart: round}}
layout:
  host-1: [0, -120]
  host-2: [0, 0]
  host-3: [0, 120]
