import com.fasterxml.jackson.databind.JsonNode;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.report.json.ResultReader;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;

/** The figures of {@code docs/profile.md}. Run through {@code benchmarks/speed}. */
public final class Speed {
  /** A file under {@code benchmarks}, and the options of {@code farkas generate} for it. */
  private record Workload(String title, String file, String options) {}

  private static final Workload SMALL =
      new Workload("a function of 15 lines", "workloads/small.c", "--all");
  private static final Workload FIFTY =
      new Workload("50 functions, `--all`", "workloads/fifty.c", "--all");
  private static final Workload COUNTED =
      new Workload(
          "sorting 7 numbers, `--count-paths`",
          "paths/bubblesort.c",
          "--all --budget 5m --count-paths -- -DN=7");
  private static final Workload TESTED =
      new Workload(
          "sorting 7 numbers, `--criterion paths`",
          "paths/bubblesort.c",
          "--all --budget 5m --criterion paths -- -DN=7");

  private final Path root;
  private final Path scratch;
  private final StringBuilder text = new StringBuilder();
  private final int runs;
  private final boolean write;

  private Speed(Arguments given) {
    root = Arguments.ROOT;
    scratch = Path.of(System.getProperty("scratch"));
    runs = given.number("--runs", 3);
    write = given.has("--write");
  }

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    Arguments given = new Arguments("speed --runs=N --against=LAUNCHER --write", arguments);
    Optional<Path> other = given.path("--against");
    if (given.number("--runs", 1) == 0 || !other.map(Files::isExecutable).orElse(true)) {
      given.refuse("--runs must be positive, and --against must name a program");
    }
    if (other.isPresent()) {
      new Speed(given).compare(other.get());
    } else {
      new Speed(given).run();
    }
  }

  private void compare(Path other) throws Exception {
    line(
        "By `benchmarks/speed --runs %d --against LAUNCHER` on %s, %d processors. Times are"
            + " medians.%n",
        runs, LocalDate.now(), Runtime.getRuntime().availableProcessors());
    text.append(SpeedRatios.against(other, scratch, runs));
    publish("ratios");
  }

  private void run() throws Exception {
    line(
        "By `benchmarks/speed --runs %d --write` on %s, %d processors. Times are medians.",
        runs, LocalDate.now(), Runtime.getRuntime().availableProcessors());
    table("whole run", "seconds", "slowest", "peak MiB", "aim");
    whole(SMALL, "2 s");
    whole(FIFTY, "20 s, 1536 MiB");
    table("path throughput", "paths", "seconds for the function", "paths per second");
    paths(COUNTED);
    paths(TESTED);
    concrete();
    profiles();
    publish("speed");
  }

  private void publish(String section) throws Exception {
    System.out.println(text);
    if (write) {
      Results.writeSectionOf(root.resolve("docs/profile.md"), section, text.toString());
    }
  }

  private void whole(Workload workload, String aim) throws Exception {
    List<Measured> all = new ArrayList<>();
    for (int i = 0; i < runs; i++) {
      all.add(generate(launcher(), workload, folder()));
    }
    line(
        "| %s | %.2f | %.2f | %d | %s |",
        workload.title,
        median(all.stream().mapToDouble(Measured::seconds)),
        all.stream().mapToDouble(Measured::seconds).max().orElseThrow(),
        Measured.run(command(launcher(), workload, folder()), scratch).decided().peakKibibytes()
            / 1024,
        aim);
  }

  private void paths(Workload workload) throws Exception {
    double[] times = new double[runs];
    long paths = 0;
    for (int i = 0; i < runs; i++) {
      Path out = folder();
      generate(launcher(), workload, out);
      JsonNode result = ResultReader.tree(out.resolve("bubble_sort/result.json"));
      paths = result.get("paths").get("feasible").asLong();
      times[i] = result.get("effort").get("wallMillis").asLong() / 1000.0;
    }
    double seconds = median(DoubleStream.of(times));
    line("| %s | %d | %.2f | %.0f |", workload.title, paths, seconds, paths / seconds);
  }

  private void concrete() throws Exception {
    table("concrete execution", "IR instructions", "seconds", "millions per second");
    Program program =
        ClangFrontEnd.load(root.resolve("benchmarks/workloads/concrete.c"), List.of(), folder());
    for (String function : List.of("integers", "arrays", "calls", "doubles", "long_doubles")) {
      InputVector nothing =
          new InputVector(
              new InputLayout(function, List.of(), 0), List.of(), List.of(), List.of(), List.of());
      double[] times = new double[runs];
      long instructions = 0;
      for (int i = 0; i < runs; i++) {
        Machine machine =
            new Machine(
                program.module(),
                program.source(),
                Simplifications.newContext(),
                MachineOptions.DEFAULT);
        long start = System.nanoTime();
        ConcreteRun run = machine.runConcretely(nothing, 100_000_000);
        times[i] = (System.nanoTime() - start) / 1e9;
        if (!(run.end() instanceof PathEnd.Returned)) {
          throw new IllegalStateException(function + " ends with " + run.end());
        }
        instructions = run.instructions();
      }
      double seconds = median(DoubleStream.of(times));
      line(
          "| `%s` | %,d | %.2f | %.1f |",
          function, instructions, seconds, instructions / seconds / 1e6);
    }
  }

  private void profiles() throws Exception {
    table("seconds in all threads", SMALL.title, FIFTY.title, COUNTED.title);
    List<double[]> columns = List.of(profile(SMALL), profile(FIFTY), profile(COUNTED));
    for (Profile.Phase phase : Profile.Phase.values()) {
      text.append("| ").append(phase.title);
      for (double[] column : columns) {
        double seconds = column[phase.ordinal()];
        text.append(
            " | %.2f (%.0f %%)".formatted(seconds, 100 * seconds / DoubleStream.of(column).sum()));
      }
      line(" |");
    }
  }

  /** Seconds by phase, of one run in a Java with the options of this one. */
  private double[] profile(Workload workload) throws Exception {
    Path samples = folder().resolve("samples.txt");
    List<String> java = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    java.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    java.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            Profile.class.getName(),
            samples.toString()));
    generate(java, workload, folder());
    return Files.readAllLines(samples).stream()
        .mapToDouble(nanos -> Long.parseLong(nanos) / 1e9)
        .toArray();
  }

  private List<String> launcher() {
    return List.of(root.resolve("farkas").toString());
  }

  private Measured generate(List<String> program, Workload workload, Path out) throws Exception {
    return Measured.timed(command(program, workload, out), scratch).decided();
  }

  private List<String> command(List<String> program, Workload workload, Path out) {
    List<String> command = new ArrayList<>(program);
    Path file = root.resolve("benchmarks").resolve(workload.file);
    command.addAll(List.of("generate", file.toString(), "--out", out.toString()));
    command.addAll(List.of(workload.options.split(" ")));
    return command;
  }

  private Path folder() throws Exception {
    return Files.createTempDirectory(scratch, "run");
  }

  private double median(DoubleStream values) {
    return values.sorted().toArray()[runs / 2];
  }

  private void table(String... columns) {
    line("%n| %s |%n|%s", String.join(" | ", columns), "---|".repeat(columns.length));
  }

  private void line(String format, Object... values) {
    text.append(format.formatted(values)).append('\n');
  }
}
