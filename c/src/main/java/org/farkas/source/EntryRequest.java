package org.farkas.source;

import java.util.Set;
import org.farkas.source.stubs.StubSummaries;
import org.jspecify.annotations.NullMarked;

/**
 * Which functions tests call, and how. The front end adds the entry functions that this needs.
 *
 * @param units empty for all; other functions get no data-flow probes and no prepared entries
 * @param preconditions functions that say which inputs of a call are valid
 * @param further what variadic functions get
 * @param volatileReads see {@link VolatileReads}; 0 if volatile objects keep what they hold
 * @param stubs what the project's other files and its configuration say of functions without source
 */
@NullMarked
public record EntryRequest(
    Set<String> units,
    CallCounts calls,
    Set<String> preconditions,
    FurtherArguments further,
    int volatileReads,
    Preparations preparations,
    StubSummaries stubs,
    CppOptions cpp) {
  /** One direct call of any function. */
  public static final EntryRequest DIRECT = direct(0);

  public EntryRequest {
    units = Set.copyOf(units);
    preconditions = Set.copyOf(preconditions);
  }

  /** A request without summaries. */
  public EntryRequest(
      Set<String> units,
      CallCounts calls,
      Set<String> preconditions,
      FurtherArguments further,
      int volatileReads,
      Preparations preparations) {
    this(
        units,
        calls,
        preconditions,
        further,
        volatileReads,
        preparations,
        StubSummaries.NONE,
        CppOptions.DEFAULT);
  }

  public EntryRequest with(StubSummaries others) {
    return new EntryRequest(
        units, calls, preconditions, further, volatileReads, preparations, others, cpp);
  }

  public EntryRequest with(CppOptions others) {
    return new EntryRequest(
        units, calls, preconditions, further, volatileReads, preparations, stubs, others);
  }

  /** One call of any function, with values for so many reads of volatile objects. */
  public static EntryRequest direct(int reads) {
    return new EntryRequest(
        Set.of(), CallCounts.ONE, Set.of(), FurtherArguments.NONE, reads, Preparations.NONE);
  }

  public EntryRequest with(CallCounts others) {
    return new EntryRequest(
        units, others, preconditions, further, volatileReads, preparations, stubs, cpp);
  }

  public EntryRequest with(Preparations others) {
    return new EntryRequest(
        units, calls, preconditions, further, volatileReads, others, stubs, cpp);
  }

  /** The same for every function of a file, with {@linkplain CallCounts#automatic repetition}. */
  public EntryRequest ofModule() {
    return new EntryRequest(
        Set.of(),
        calls.automatic(),
        preconditions,
        further,
        volatileReads,
        preparations,
        stubs,
        cpp);
  }
}
