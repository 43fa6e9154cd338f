package org.farkas.job;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.NativeLibraries;
import org.farkas.criteria.Contradiction;

/** Turns whatever nobody caught into one message for the user and a file for the developers. */
public final class CrashReport {
  private CrashReport() {}

  /**
   * The message for a failure.
   *
   * @param arguments of the command, for the file
   */
  public static Diagnostic of(Throwable failure, List<String> arguments) {
    DebugLog.failure("reported", failure);
    long heapBytes = Runtime.getRuntime().maxMemory();
    return switch (failure) {
      case DiagnosticException e
          when e.diagnostic().category() != Category.INTERNAL
              || e.diagnostic().code().equals(Contradiction.CODE) ->
          e.diagnostic();
      case OutOfMemoryError _ ->
          Diagnostic.of(
              Category.RESOURCES,
              "out-of-memory",
              "Farkas ran out of memory",
              "the heap has %d MiB; increase it, such as FARKAS_JAVA_OPTS=-Xmx%dg; for C, a smaller"
                      .formatted(heapBytes >> 20, Math.ceilDiv(2 * heapBytes, 1L << 30))
                  + " --length helps");
      case DiagnosticException e -> internal(e.diagnostic().message(), failure, arguments);
      default -> internal("Farkas failed: " + summary(failure), failure, arguments);
    };
  }

  /** The warning for a failure that the unit has survived. */
  public static Diagnostic ofStep(String step, Throwable failure, List<String> arguments) {
    return Diagnostic.of(
        Category.INTERNAL,
        "step-failed",
        "%s failed, and Farkas went on without it: %s".formatted(step, summary(failure)),
        internal("", failure, arguments).advice());
  }

  private static Diagnostic internal(String message, Throwable failure, List<String> arguments) {
    String advice =
        "this is a bug in Farkas; please report it and attach %sthe output of a run with --verbose"
            .formatted(write(failure, arguments).map(file -> file + " and ").orElse(""));
    String code =
        failure instanceof DiagnosticException e ? e.diagnostic().code() : "internal-error";
    return Diagnostic.of(Category.INTERNAL, code, message, advice);
  }

  private static String summary(Throwable failure) {
    String name = failure.getClass().getSimpleName();
    String message =
        failure instanceof DiagnosticException e ? e.diagnostic().message() : failure.getMessage();
    return message == null ? name : name + ": " + message;
  }

  /** The lines with which a bug report starts. They may hold {@link Secrets}. */
  public static String header(List<String> arguments) {
    return "Farkas %s\nJava %s (%s), %s %s %s, %d processors, %d MiB of heap\narguments: %s\n"
        .formatted(
            Installation.version(),
            System.getProperty("java.version"),
            System.getProperty("java.vendor"),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            Runtime.getRuntime().availableProcessors(),
            Runtime.getRuntime().maxMemory() >> 20,
            String.join(" ", arguments));
  }

  private static Optional<Path> write(Throwable failure, List<String> arguments) {
    StringWriter text = new StringWriter().append(header(arguments)).append('\n');
    failure.printStackTrace(new PrintWriter(text));
    String report = new Secrets(arguments, System.getenv()).hiddenIn(text.toString());
    String name =
        "crash-%s-%d.txt"
            .formatted(
                LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")),
                ProcessHandle.current().pid());
    for (Path folder : folders()) {
      try {
        Files.createDirectories(folder);
        return Optional.of(Files.writeString(folder.resolve(name), report));
      } catch (IOException _) {
        continue; // the next folder may do
      }
    }
    return Optional.empty();
  }

  private static List<Path> folders() {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    try {
      return List.of(NativeLibraries.cacheDirectory().resolve("crashes"), temporary);
    } catch (DiagnosticException _) {
      return List.of(temporary);
    }
  }
}
