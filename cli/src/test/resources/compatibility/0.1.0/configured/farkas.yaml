# Every key that release 0.1.0 reads.
flags: [-std=c11, -DLIMIT=9]
budget: 20s
deterministic: true
criterion: condition

files:
  unit.c:
    with: [other.c]
    functions:
      scalars:
        scope: function
        strategy: explore
        seed: 7
        framework: unity
        precondition: valid
        globals: initial
        count-paths: true
        seeds: seeds
        range:
          x: 0..9
      pointers:
        length:
          bytes: 2
        string:
          text: 2
        buffer: bytes
        not-null: [p, q, text, bytes]
        alias: p=q
      variadic:
        variadic: long
      enumerated:
        criterion: paths
        aliases: theory
        oracle: judge
        external-aliases: forbidden
        kept-tests: 2
        measure: [instructions, conditions]
  device.c:
    wrap: true
    volatile-reads: 2
    functions:
      stateful:
        calls: 2
