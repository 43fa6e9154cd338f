package org.farkas.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import org.jspecify.annotations.NullMarked;

/**
 * What the child processes of this program have used together.
 *
 * @param peakMebibytes the largest sample of their memory, with shared pages counted once
 */
@NullMarked
public record Usage(double processorSeconds, long peakMebibytes) {
  /** Reading the memory of a large process takes time from it. */
  private static final long SAMPLE_SECONDS = 2;

  private static final double TICKS_PER_SECOND = 100;

  /** Measures from its creation. Only one command may run meanwhile. */
  public static final class Meter implements AutoCloseable {
    private final long ticksBefore;
    private final LongAccumulator peak = new LongAccumulator(Math::max, 0);
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();

    public Meter() throws IOException {
      ticksBefore = ticksOfEndedChildren();
      var _ = sampler.scheduleAtFixedRate(this::sample, 1, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    private void sample() {
      peak.accumulate(
          ProcessHandle.current().children().mapToLong(Measured::proportionalKibibytes).sum());
    }

    /** The processor time includes only processes that have ended. */
    public Usage read() throws IOException {
      return new Usage((ticksOfEndedChildren() - ticksBefore) / TICKS_PER_SECOND, peak.get() >> 10);
    }

    @Override
    public void close() {
      sampler.shutdownNow();
    }
  }

  /** The sum of the fields {@code cutime} and {@code cstime}; see {@code proc_pid_stat(5)}. */
  private static long ticksOfEndedChildren() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[13]) + Long.parseLong(fields[14]);
  }
}
