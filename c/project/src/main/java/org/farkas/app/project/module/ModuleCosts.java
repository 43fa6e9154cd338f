package org.farkas.app.project.module;

import java.util.List;
import org.farkas.job.queue.FileLoad;
import org.farkas.search.Candidate;
import org.farkas.source.language.Language;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates of processor time, with which a total budget is planned. The queue scales them by the
 * times that it measures.
 *
 * @param fileMillis to read and build the smallest file
 * @param bytesPerMilli how fast further source is read and built
 * @param suiteMillis to compile and try the smallest suite
 * @param testMillis to store, write, compile and try one more test
 * @param polishingMillis to shrink and strengthen one test
 * @param distinctTests beyond so many tests, the set-ups of a file cover much of each other, and
 *     its suite drops about half
 */
@NullMarked
public record ModuleCosts(
    long fileMillis,
    long bytesPerMilli,
    long suiteMillis,
    long testMillis,
    long polishingMillis,
    long distinctTests) {
  /** In bytes of inputs and words of the trace. */
  private static final int LARGE_TEST = 24 << 10;

  public static ModuleCosts of(Language language) {
    return language.has(Language.Trait.SLOW_BUILDS)
        ? new ModuleCosts(3_000, 10, 3_000, 65, 120, 400)
        : new ModuleCosts(400, 25, 150, 12, 90, Integer.MAX_VALUE);
  }

  /** The time to compile a source of this size, and a small suite. */
  public long compileMillis(long bytes) {
    return fileMillis + bytes / bytesPerMilli + suiteMillis;
  }

  /** The number of tests. One with large inputs or a long run counts several times. */
  static long size(List<Candidate> tests) {
    return tests.stream()
        .mapToLong(
            test ->
                1
                    + (test.inputs().values().stream().mapToLong(ObjectValue::sizeBytes).sum()
                            + test.usable().size())
                        / LARGE_TEST)
        .sum();
  }

  FileLoad load(int targets, int decided, long tests) {
    long delivered = tests - Math.max(0, tests - distinctTests) / 2;
    return new FileLoad(
        targets, decided, polishingMillis * (tests + 1), suiteMillis + testMillis * delivered);
  }
}
