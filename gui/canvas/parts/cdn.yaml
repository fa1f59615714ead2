components:
  cdn:
    kind: node
    failures:
      outage:
        availability: 99.9 %
        mttr: 1h
        source: {availability: "stated by the maker: Amazon CloudFront SLA, 2022", mttr: round}
