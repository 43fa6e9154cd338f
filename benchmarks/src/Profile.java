import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.farkas.cli.Main;

/**
 * Runs a command of Farkas and samples the stacks of its threads. A sample counts for the innermost
 * frame that belongs to a phase, also while the thread waits for a child process.
 */
public final class Profile {
  private static final long INTERVAL_NANOS = 5_000_000;

  /** A part of a run, and how the names of its methods begin behind {@code org.farkas}. */
  enum Phase {
    COMMAND("command line, options", "cli.Main"),
    LOADING("loading libraries", "frontend.clang.driver.ClangTools", "app.c.WarmUp.load"),
    CLANG("clang: check, preprocessing, bitcode", "frontend.clang.driver.ClangDriver"),
    READING(
        "reading syntax trees and bitcode",
        "frontend.clang.ClangFrontEnd.load",
        "frontend.clang.SourceReader",
        "frontend.clang.ast.TranslationUnit",
        "frontend.clang.MutatedProgram"),
    BUILD("building the native program", "replay.build.NativeBuild.build"),
    NATIVE("native runs of candidates", "replay.run.NativeReplay"),
    MACHINE("the machine, concrete and symbolic", "exec."),
    SOLVERS("solvers", "solve."),
    SEARCH("the rest of searching and simplifying", "app.c.ClangEngine.search"),
    COMPILING("suites: compiling with gcc and clang", "replay.trial.TrialSource.compile"),
    LINKING("suites: linking", "replay.trial.SuiteTrial.link"),
    RUNNING("suites: running", "replay.trial.SuiteTrial.run"),
    WRITING("suites and reports: writing", "job.UnitFolder.run");

    final String title;
    private final List<String> methods;

    Phase(String title, String... methods) {
      this.title = title;
      this.methods = Arrays.stream(methods).map("org.farkas."::concat).toList();
    }
  }

  private Profile() {}

  /** Arguments: the file that gets a line of nanoseconds for each phase, then the command. */
  public static void main(String[] arguments) {
    AtomicLongArray nanos = new AtomicLongArray(Phase.values().length);
    Thread.ofPlatform().daemon().start(() -> sample(nanos));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> write(nanos, Path.of(arguments[0]))));
    Main.main(Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  private static void sample(AtomicLongArray nanos) {
    for (long last = System.nanoTime(); ; ) {
      LockSupport.parkNanos(INTERVAL_NANOS);
      long elapsed = System.nanoTime() - last;
      last += elapsed;
      Thread.getAllStackTraces()
          .forEach(
              (thread, stack) -> {
                // Threads wait for each other without a time limit, for processes with one.
                if (thread.getState() == Thread.State.RUNNABLE
                    || thread.getState() == Thread.State.TIMED_WAITING) {
                  phase(stack).ifPresent(phase -> nanos.addAndGet(phase.ordinal(), elapsed));
                }
              });
    }
  }

  private static Optional<Phase> phase(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      String method = frame.getClassName() + "." + frame.getMethodName();
      for (Phase phase : Phase.values()) {
        for (String prefix : phase.methods) {
          if (method.startsWith(prefix)) {
            return Optional.of(phase);
          }
        }
      }
    }
    return Optional.empty();
  }

  private static void write(AtomicLongArray nanos, Path file) {
    try {
      Files.write(
          file,
          IntStream.range(0, nanos.length()).mapToObj(i -> Long.toString(nanos.get(i))).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
