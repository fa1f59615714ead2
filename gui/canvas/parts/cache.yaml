components:
  cache: {kind: node, part: managed-cache}
