package org.farkas.testcase.fuzz;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.criteria.Label;
import org.jspecify.annotations.NullMarked;

/**
 * Mutates images of inputs in a contained native process, guided by coverage and by the operands of
 * comparisons. It keeps its corpus between batches. Its runs are no evidence: a find must still be
 * confirmed. The same batches give the same results. One thread at a time.
 */
@NullMarked
public interface Fuzzer extends AutoCloseable {
  /** A native runner that can fuzz its program. */
  interface Provider {
    /** Starts a fuzzer, which the caller closes; empty if its program cannot be built. */
    Optional<Fuzzer> fuzzer();
  }

  /**
   * One round of work.
   *
   * @param format that of the last batch, or an extension of it
   * @param precondition an image for which this function returns 0 reaches nothing
   * @param seeds images that are run first
   * @param wanted what a find must reach; a label that stays wanted is reported ever more rarely
   * @param workNanos the counted work after which the batch ends
   */
  record Batch(
      ImageFormat format,
      Optional<String> precondition,
      List<Image> seeds,
      Collection<Label> wanted,
      long randomSeed,
      long workNanos) {}

  /** How a run ended. */
  enum Ending {
    /** It returned or exited. */
    CLEAN,
    /** It crashed, aborted, left an input object or failed a check of UBSan. */
    FAULTY,
    /** The fuzzer stopped it. */
    TOO_LONG
  }

  /**
   * An image that probably reaches a wanted label.
   *
   * @param stubCalls number of calls per stub
   */
  record Find(Image image, Ending ending, Map<String, Integer> stubCalls) {}

  /**
   * What a batch did.
   *
   * @param newEntries how many images joined the corpus
   * @param hung whether a run could not be stopped, and cost the batch its whole time
   */
  record Result(List<Find> finds, long runs, long newEntries, long workNanos, boolean hung) {}

  Result run(Batch batch);

  @Override
  void close();
}
