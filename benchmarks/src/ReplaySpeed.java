import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.model.RunEnd;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplaySource;
import org.farkas.replay.run.NativeReplay;
import org.farkas.replay.run.ReplayOptions;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** Prints native runs per second; the aim is 1,000. Run through {@code benchmarks/replay}. */
@NullMarked
public final class ReplaySpeed {
  private static final int WARM_UP_RUNS = 500;
  private static final int RUNS = 3_000;
  private static final long TIMEOUT_MILLIS = 1_000;

  private static final String SOURCE =
      """
      int values[8], total;
      int sum(void) {
        for (int i = 0; i < 8; i++) {
          total += values[i];
        }
        return total;
      }
      """;

  private ReplaySpeed() {}

  /** Measures in the scratch folder that the only argument names. */
  public static void main(String[] arguments) throws IOException {
    Path scratch = Path.of(arguments[0]);
    Path file = Files.writeString(scratch.resolve("sum.c"), SOURCE);
    Program program = ClangFrontEnd.load(file, List.of(), scratch);
    InputVector inputs = zeroInputs(program);
    try (NativeReplay replay =
        NativeReplay.start(
            NativeBuild.build(ReplaySource.of(program), scratch), ReplayOptions.DEFAULT, scratch)) {
      childNanos(replay, inputs, WARM_UP_RUNS);
      long start = System.nanoTime();
      long[] childNanos = childNanos(replay, inputs, RUNS);
      long nanos = System.nanoTime() - start;
      Arrays.sort(childNanos);
      System.out.printf(
          Locale.ROOT,
          "native replay: %.0f runs/s; %.0f us each; child: median %.0f us, least %.0f us;"
              + " load average %.1f%n",
          RUNS * 1e9 / nanos,
          nanos / 1e3 / RUNS,
          childNanos[RUNS / 2] / 1e3,
          childNanos[0] / 1e3,
          ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
  }

  private static long[] childNanos(NativeReplay replay, InputVector inputs, int runs) {
    long[] nanos = new long[runs];
    for (int i = 0; i < runs; i++) {
      NativeRun run = replay.run(inputs, TIMEOUT_MILLIS);
      if (!run.end().equals(RunEnd.RETURNED)) {
        throw new IllegalStateException("a run did not return: " + run.end());
      }
      nanos[i] = run.nanos();
    }
    return nanos;
  }

  private static InputVector zeroInputs(Program program) {
    InputLayout layout =
        LayoutBuilder.build(
            program.source(),
            program.source().function("sum").orElseThrow(),
            Set.of("values", "total"),
            ShapeOptions.DEFAULT,
            ShapeGuess.FIRST);
    List<ObjectValue> values = new ArrayList<>();
    for (InputObject object : layout.objects()) {
      values.add(ObjectValue.zero(object.sizeBytes()));
    }
    return new InputVector(layout, List.of(), values, List.of(), List.of());
  }
}
