package org.farkas.jvm.agent;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Asks a child with a patched JDK for a {@link Messages.Run} or {@link Messages.RunTest}. If that
 * reads the clock, the default locale, the default time zone or a random source, it is repeated
 * with many values of them.
 *
 * @param millis how long the repetitions may take, beyond the few with extreme values
 */
@NullMarked
public record Variation(Record request, long millis) {
  /**
   * The answer. The parts of a run are numbered: 0 for its regular calls, then its observers.
   *
   * @param results of the plain run, and of the repetitions that may show something new
   * @param unsteady the parts whose path depends on the clock or on chance
   * @param jdkDependent the parts that read data which changes with the JDK's release
   * @param jdkDependentStatics whether a static initialiser of the project has read such data
   */
  public record Outcome(
      List<Messages.Result> results,
      BitSet unsteady,
      BitSet jdkDependent,
      boolean jdkDependentStatics) {

    /** A run that was not repeated. */
    public static Outcome of(Messages.Result result) {
      return new Outcome(List.of(result), new BitSet(), new BitSet(), false);
    }
  }
}
