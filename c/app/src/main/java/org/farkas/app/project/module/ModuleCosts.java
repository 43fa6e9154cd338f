package org.farkas.app.project.module;

import org.farkas.job.queue.FileLoad;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates of processor time, with which a total budget is planned.
 *
 * @param fileMillis to read and build the smallest file
 * @param bytesPerMilli how fast further source is read and built
 * @param suiteMillis to compile and try the smallest suite
 * @param testMillis to store, write, compile and try one more test
 * @param polishingMillis to shrink and strengthen one test
 */
@NullMarked
public record ModuleCosts(
    long fileMillis, long bytesPerMilli, long suiteMillis, long testMillis, long polishingMillis) {
  public static ModuleCosts of(Language language) {
    return language.has(Language.Trait.SLOW_BUILDS)
        ? new ModuleCosts(3_000, 10, 3_000, 25, 100)
        : new ModuleCosts(300, 25, 200, 6, 50);
  }

  /** The time to compile a source of this size, and a small suite. */
  public long compileMillis(long bytes) {
    return fileMillis + bytes / bytesPerMilli + suiteMillis;
  }

  FileLoad load(int targets, int decided, long tests) {
    return new FileLoad(
        targets, decided, polishingMillis * (tests + 1), suiteMillis + testMillis * tests);
  }
}
