files:
  edge.c:
    calls: 2
