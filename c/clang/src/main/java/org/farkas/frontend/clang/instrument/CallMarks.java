package org.farkas.frontend.clang.instrument;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * The text with which a measured file records its calls; see {@code recorder.c}. A function hands
 * over its <em>roots</em>: the addresses of its arguments, and of the variables that it may use.
 *
 * @param sites outer ones first
 * @param declarations for the start of the file, after the flags of {@link HitMarks}
 * @param definitions for its end, where all variables are declared
 */
@NullMarked
public record CallMarks(Legend legend, List<Site> sites, String declarations, String definitions) {
  /** What the numbers in a record stand for. */
  public record Legend(List<Entry> entries, List<Callee> callees) {}

  /** A function whose calls are recorded. Its variables follow its arguments among the roots. */
  public record Entry(RecordedCalls.Key function, int arguments, List<String> variables) {}

  /**
   * A call of a function that may be a stub in a generated test.
   *
   * @param outputs the indexes of the arguments that follow its result among the roots
   */
  public record Callee(String stub, List<Integer> outputs) {}

  /** The header that the recorder shares with instrumented files. */
  public static String header() {
    return Resources.text(CallMarks.class, "calls.h");
  }

  /** These sites and those of decisions, outer ones first. A condition encloses its call. */
  List<Site> with(List<Site> decisions) {
    return VolatileAccesses.nested(Stream.concat(decisions.stream(), sites.stream()).toList());
  }
}
