components:
  nas: {kind: storage, part: nas, restart: 5min, source: {restart: round}}
