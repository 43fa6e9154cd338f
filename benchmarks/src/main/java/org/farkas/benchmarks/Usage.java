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
 * @param processorSeconds of the whole machine, because no process waits for those of Spark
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
      ticksBefore = busyTicks();
      var _ = sampler.scheduleAtFixedRate(this::sample, 1, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    private void sample() {
      peak.accumulate(
          ProcessHandle.current().children().mapToLong(Measured::proportionalKibibytes).sum());
    }

    public Usage read() throws IOException {
      return new Usage((busyTicks() - ticksBefore) / TICKS_PER_SECOND, peak.get() >> 10);
    }

    @Override
    public void close() {
      sampler.shutdownNow();
    }
  }

  /** The time of all processors in user and system mode; see {@code proc_stat(5)}. */
  private static long busyTicks() throws IOException {
    String[] fields = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
    return Long.parseLong(fields[1]) + Long.parseLong(fields[2]) + Long.parseLong(fields[3]);
  }
}
