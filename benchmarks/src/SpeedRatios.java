import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.jspecify.annotations.NullMarked;

/** Whole runs beside those of another Farkas, and of CBMC if it is installed. */
@NullMarked
final class SpeedRatios {
  private static final List<String> NO_STRENGTHENING = List.of("--strengthen", "off");
  private static final Pattern FUNCTION = Pattern.compile("(?m)^int (\\w+)\\(");

  /** The unit of the times in {@code /proc}. */
  private static final double TICKS_PER_SECOND = 100;

  private final Path other;
  private final Path scratch;
  private final int runs;
  private final StringBuilder table = new StringBuilder();

  /** Seconds of one run; those of the processors include all child processes. */
  private record Times(double wall, double processor) {}

  private SpeedRatios(Path other, Path scratch, int runs) {
    this.other = other;
    this.scratch = scratch;
    this.runs = runs;
  }

  /**
   * Measures, and returns a table of medians.
   *
   * @param other the launcher to compare with
   */
  static String against(Path other, Path scratch, int runs)
      throws IOException, InterruptedException {
    SpeedRatios ratios = new SpeedRatios(other, scratch, runs);
    Results.header(
        ratios.table,
        "whole run | seconds | other | ratio | processor seconds | other | ratio | CBMC seconds");
    ratios.compare("a function of 15 lines", "small.c", List.of("--all"), List.of("--all"));
    // A version without the option does not strengthen.
    boolean strengthens =
        Measured.timed(List.of(other.toString(), "generate", "--help"), scratch)
            .decided()
            .output()
            .contains(NO_STRENGTHENING.getFirst());
    ratios.compare(
        "a module of 30 functions, `--strengthen off`",
        "thirty.c",
        NO_STRENGTHENING,
        strengthens ? NO_STRENGTHENING : List.of());
    return ratios.table.toString();
  }

  private void compare(String title, String name, List<String> options, List<String> otherOptions)
      throws IOException, InterruptedException {
    Path file = Files.copy(Arguments.ROOT.resolve("benchmarks/workloads/" + name), at(name));
    List<Times> ours = new ArrayList<>();
    List<Times> others = new ArrayList<>();
    List<Times> cbmc = new ArrayList<>();
    // The programs alternate, so that a change of load affects all. The first round fills caches.
    for (int i = 0; i <= runs; i++) {
      ours.add(generate(Arguments.ROOT.resolve("farkas"), file, options));
      others.add(generate(other, file, otherOptions));
      cbmc(file).ifPresent(cbmc::add);
    }
    List<String> cells = new ArrayList<>(List.of(title));
    for (ToDoubleFunction<Times> kind :
        List.<ToDoubleFunction<Times>>of(Times::wall, Times::processor)) {
      double own = median(ours, kind);
      double theirs = median(others, kind);
      Stream.of(own, theirs, own / theirs).map(each -> "%.2f".formatted(each)).forEach(cells::add);
    }
    cells.add(cbmc.isEmpty() ? "not installed" : "%.2f".formatted(median(cbmc, Times::wall)));
    Results.row(table, cells.toArray());
  }

  private Path at(String name) throws IOException {
    return Files.createTempDirectory(scratch, "run").resolve(name);
  }

  private Times generate(Path launcher, Path file, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(launcher.toString(), "generate"));
    command.addAll(List.of(file.toString(), "--out", at("out").toString()));
    command.addAll(options);
    return timed(List.of(command));
  }

  /** CBMC covers one function in each run, and writes no tests. */
  private Optional<Times> cbmc(Path file) throws IOException, InterruptedException {
    Optional<String> cbmc = Executables.find("cbmc").map(Path::toString);
    if (cbmc.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        timed(
            FUNCTION
                .matcher(Files.readString(file))
                .results()
                .map(
                    each ->
                        List.of(
                            cbmc.get(),
                            file.toString(),
                            "--function",
                            each.group(1),
                            "--cover",
                            "mcdc"))
                .toList()));
  }

  private Times timed(List<List<String>> commands) throws IOException, InterruptedException {
    double before = processorSecondsOfChildren();
    double wall = 0;
    for (List<String> command : commands) {
      wall += Measured.timed(command, scratch).decided().seconds();
    }
    return new Times(wall, processorSecondsOfChildren() - before);
  }

  /** The fields {@code cutime} and {@code cstime} of proc_pid_stat(5). */
  private static double processorSecondsOfChildren() throws IOException {
    String line = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = line.substring(line.lastIndexOf(") ") + 2).split(" ", -1);
    return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / TICKS_PER_SECOND;
  }

  private double median(List<Times> rounds, ToDoubleFunction<Times> kind) {
    return rounds.stream().skip(1).mapToDouble(kind).sorted().toArray()[runs / 2];
  }
}
