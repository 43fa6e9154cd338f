package field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.farkas.job.board.Board;
import org.jspecify.annotations.NullMarked;

/** Runs {@code farkas generate}, and optionally compares its time with {@code --strengthen off}. */
@NullMarked
public final class Generator {
  private record Times(String repository, double seconds, double secondsOff) {
    double ratio() {
      return seconds / secondsOff;
    }
  }

  private final Path launcher;
  private final List<String> options;
  private final boolean compareTimes;
  private final List<Times> times = new ArrayList<>();
  private int failedComparisons;

  /** The options are added to the measured run. */
  Generator(Path launcher, List<String> options, boolean compareTimes) {
    this.launcher = launcher.toAbsolutePath();
    this.options = options;
    this.compareTimes = compareTimes;
  }

  /** Returns the measured run, which writes {@code out} and {@code generate.txt} beside it. */
  public Command generate(
      CodeBase base, Path folder, Duration limit, List<String> arguments, Path out)
      throws IOException {
    Command run = run("generate", folder, limit, arguments, options, out, "generate.txt");
    if (compareTimes) {
      Path second = out.resolveSibling("out-off");
      List<String> optionsOff = new ArrayList<>(options);
      optionsOff.removeIf(option -> option.startsWith("--strengthen="));
      optionsOff.add("--strengthen=off");
      Command off =
          run("generate", folder, limit, arguments, optionsOff, second, "generate-off.txt");
      if (finished(run) && finished(off)) {
        times.add(new Times(base.repository(), run.seconds(), off.seconds()));
      } else {
        failedComparisons++;
      }
    }
    return run;
  }

  public static boolean finished(Command run) {
    return run.status() == 0 || run.status() == 1;
  }

  /** Runs {@code farkas measure}, which writes {@code out} and {@code measure.txt} beside it. */
  public Command measure(Path folder, Duration limit, List<String> arguments, Path out)
      throws IOException {
    return run("measure", folder, limit, arguments, List.of(), out, "measure.txt");
  }

  /** Runs {@code farkas generate} for a board's target, and then the suites on the board. */
  Command onBoard(Board board, Path folder, Duration limit, List<String> arguments, Path out)
      throws IOException {
    List<String> words = new ArrayList<>(List.of(launcher + "", "generate", "--out=" + out));
    Stream.of(arguments, options, List.of("--"), board.targetFlags()).forEach(words::addAll);
    logged(folder, limit, words, out.resolveSibling("generate.txt"));
    List<String> run = List.of(launcher + "", "run", out + "", "--board=" + board.name());
    return logged(folder, limit, run, out.resolveSibling("run.txt"));
  }

  private Command run(
      String command,
      Path folder,
      Duration limit,
      List<String> arguments,
      List<String> more,
      Path out,
      String log)
      throws IOException {
    List<String> words =
        Stream.of(List.of(launcher + "", command), arguments, more, List.of("--out=" + out))
            .flatMap(List::stream)
            .toList();
    return logged(folder, limit, words, out.resolveSibling(log));
  }

  private static Command logged(Path folder, Duration limit, List<String> words, Path log)
      throws IOException {
    Command run = Command.run(folder, limit, words);
    Files.writeString(log, String.join(" ", words) + "\n" + run.output());
    return run;
  }

  /** Returns a Markdown table of the times, or no lines if they were not compared. */
  List<String> timeTable(boolean totalsOnly) {
    List<String> lines = new ArrayList<>();
    if (!times.isEmpty()) {
      lines.addAll(List.of("", "| code base | seconds | with `--strengthen off` | ratio |"));
      lines.add("|---|---|---|---|");
      if (!totalsOnly) {
        times.forEach(each -> lines.add(row(each)));
      }
      double seconds = times.stream().mapToDouble(Times::seconds).sum();
      lines.add(
          row(new Times("sum", seconds, times.stream().mapToDouble(Times::secondsOff).sum())));
      double mean = times.stream().mapToDouble(Times::ratio).average().orElseThrow();
      lines.add(String.format(Locale.ROOT, "| **mean of the code bases** | | | **%.2f** |", mean));
    }
    if (failedComparisons > 0) {
      lines.add("\nCode bases without a ratio, because a run did not finish: " + failedComparisons);
    }
    return lines;
  }

  private static String row(Times times) {
    return String.format(
        Locale.ROOT,
        "| %s | %.0f | %.0f | %.2f |",
        times.repository(),
        times.seconds(),
        times.secondsOff(),
        times.ratio());
  }
}
