components:
  external:
    kind: node
    failures:
      outage: {availability: 99.9 %, mttr: 1h}
    source: round
