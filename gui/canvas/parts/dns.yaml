components:
  dns:
    kind: node
    failures:
      outage: {availability: 99.99 %, mttr: 1h}
    source: round
