package org.farkas.exec.machine;

/**
 * What the machine takes for defined, and its limits; a path that meets a limit ends with its name.
 *
 * @param wrap whether signed overflow wraps around
 * @param enumerateOffsets whether an access at a symbolic offset forks into one run for each
 *     offset, as PathCrawler did, instead of choosing between values
 * @param presume whether what no test can change is taken for granted, by an assumption; otherwise
 *     paths end where they would have to
 */
public record MachineOptions(
    boolean wrap, boolean enumerateOffsets, boolean presume, boolean quietStubs) {

  /** Each byte takes five where an object holds a value of an input, and two states may differ. */
  private static final long HEAP_PER_OBJECT = 64;

  /** No single object brings the heap near its end. */
  public static final long MAX_OBJECT_BYTES =
      Math.min(64L << 20, Runtime.getRuntime().maxMemory() / HEAP_PER_OBJECT);

  static final int MAX_CALL_DEPTH = 2_000;

  /** The candidates of an access at a symbolic offset. */
  static final int MAX_SYMBOLIC_ELEMENTS = 4_096;

  public static final MachineOptions DEFAULT = new MachineOptions(false, false, true, false);

  public MachineOptions withWrap(boolean newWrap) {
    return new MachineOptions(newWrap, enumerateOffsets, presume, quietStubs);
  }

  /** The same with offsets that are fixed where they are met. */
  public MachineOptions withEnumeratedOffsets() {
    return new MachineOptions(wrap, true, presume, quietStubs);
  }

  /** The same for paths that are to depend on nothing but the inputs. */
  public MachineOptions withoutPresumptions() {
    return new MachineOptions(wrap, enumerateOffsets, false, quietStubs);
  }

  /** The same with a second kind of path, on which stubs write only what tests can plan. */
  public MachineOptions withQuietStubs() {
    return new MachineOptions(wrap, enumerateOffsets, presume, true);
  }
}
