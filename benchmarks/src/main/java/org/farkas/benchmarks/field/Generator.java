package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.job.board.Board;
import org.jspecify.annotations.NullMarked;

/** Runs {@code farkas generate} and other commands, and keeps their output. */
@NullMarked
public final class Generator {

  private final Path launcher;
  private final List<String> options;

  /** The options are added to the measured run. */
  public Generator(Path launcher, List<String> options) {
    this.launcher = launcher.toAbsolutePath();
    this.options = options;
  }

  /** Returns the measured run, which writes {@code out} and {@code generate.txt} beside it. */
  public Command generate(Path folder, Duration limit, List<String> arguments, Path out)
      throws IOException {
    return run("generate", folder, limit, arguments, options, out, "generate.txt");
  }

  /** Runs {@code farkas generate} with just these arguments, as a user types it in the folder. */
  public Command asTyped(
      Path folder, Duration limit, List<String> arguments, Path log, Map<String, String> variables)
      throws IOException {
    List<String> words = new ArrayList<>(List.of(launcher + "", "generate"));
    words.addAll(arguments);
    return logged(folder, limit, words, log, variables);
  }

  /** Runs {@code farkas diff}, which writes {@code out} and {@code diff.txt} beside it. */
  Command diff(Path folder, Duration limit, List<String> arguments, Path out) throws IOException {
    return run("diff", folder, limit, arguments, List.of(), out, "diff.txt");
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
    return logged(folder, limit, words, log, Map.of());
  }

  private static Command logged(
      Path folder, Duration limit, List<String> words, Path log, Map<String, String> variables)
      throws IOException {
    Command run = Command.run(folder, limit, variables, words);
    Files.writeString(log, String.join(" ", words) + "\n" + run.output());
    return run;
  }
}
