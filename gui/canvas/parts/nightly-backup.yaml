# What it backs up gets the schedule from topologies/editing/operations/default_settings.hpp.
components:
  backup: {kind: storage, part: nas}
