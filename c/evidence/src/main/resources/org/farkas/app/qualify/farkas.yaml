criterion: mcdc
strengthen: "off"
deterministic: true
files:
  pairs.c: {criterion: mcdc-unique-cause}
  wrapping.c: {wrap: true}
