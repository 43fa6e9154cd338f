package org.farkas.benchmarks.speed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.farkas.app.ScratchFolder;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Measured;
import org.jspecify.annotations.NullMarked;

/** The program of {@code benchmarks/benchmark speed}. */
@NullMarked
public final class Speed {
  private static final Path SUBJECTS = Arguments.ROOT.resolve("benchmarks/data/scale");
  private static final Path OWN = Arguments.ROOT.resolve("farkas");
  private static final List<String> NAMES =
      List.of("small", "module-30", "module-300", "parcel", "many-rules");
  private static final int RULES_SECONDS = 15;

  private final Optional<Path> earlier;
  private final Path work;

  private Speed(Optional<Path> earlier, Path work) {
    this.earlier = earlier;
    this.work = work;
  }

  public static void main(String[] words) throws IOException, InterruptedException {
    Arguments arguments = new Arguments("speed --launcher=FILE --only=NAMES --keep=FOLDER", words);
    List<String> chosen =
        arguments.among(NAMES, arguments.list("--only", NAMES.toArray(String[]::new)));
    if (!arguments.path("--launcher").map(Files::isExecutable).orElse(true)) {
      arguments.refuse("--launcher takes the script farkas of another clone");
    }
    try (ScratchFolder scratch = ScratchFolder.create()) {
      Speed speed =
          new Speed(
              arguments.path("--launcher"),
              Files.createDirectories(arguments.path("--keep").orElse(scratch.path())));
      List<String> timed = chosen.stream().filter(name -> !name.equals("many-rules")).toList();
      if (!timed.isEmpty()) {
        System.out.println(
            "| subject | Farkas | seconds | ratio | processor seconds | ratio | peak MiB | covered,"
                + " infeasible, open | mutants killed | compilers, search, rest | passes |");
        System.out.println("|---".repeat(11) + "|");
      }
      for (String name : timed) {
        speed.compare(name);
      }
      if (chosen.contains("many-rules")) {
        speed.rules();
      }
    }
  }

  private void compare(String name) throws IOException, InterruptedException {
    switch (name) {
      case "small" ->
          compare(
              name,
              "small.c",
              Files.readString(SUBJECTS.resolve("small.c")),
              5,
              "--function=inside");
      case "parcel" ->
          compare(
              name,
              "parcel.cpp",
              Files.readString(SUBJECTS.resolve("parcel.cpp")),
              1,
              "--total-budget=20s");
      default ->
          compare(
              name,
              "module.c",
              generated("module.py", name.substring("module-".length())),
              name.equals("module-30") ? 3 : 1);
    }
  }

  /** The two versions take turns, so that a change of the machine's load affects both. */
  private void compare(String name, String file, String text, int runs, String... options)
      throws IOException, InterruptedException {
    List<SpeedRun> own = new ArrayList<>();
    List<SpeedRun> others = new ArrayList<>();
    for (int i = 0; i < runs; i++) {
      if (earlier.isPresent()) {
        others.add(SpeedRun.of(earlier.get(), source(name + "-earlier", file, text), options));
      }
      own.add(SpeedRun.of(OWN, source(name, file, text), options));
    }
    Optional<SpeedRun> base = earlier.map(_ -> median(others));
    if (base.isPresent()) {
      print(name, "earlier", base.get(), Optional.empty());
    }
    print(name, "this", median(own), base);
  }

  private static SpeedRun median(List<SpeedRun> runs) {
    return runs.stream()
        .sorted(Comparator.comparingDouble(SpeedRun::seconds))
        .toList()
        .get(runs.size() / 2);
  }

  private static void print(String name, String version, SpeedRun run, Optional<SpeedRun> base)
      throws IOException, InterruptedException {
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %.2f | %s | %.2f | %s | %d | %s | %s | %s | %s |%n",
        name,
        version,
        run.seconds(),
        base.map(it -> ratio(run.seconds(), it.seconds())).orElse(""),
        run.processorSeconds(),
        base.map(it -> ratio(run.processorSeconds(), it.processorSeconds())).orElse(""),
        run.peakKibibytes() / 1024,
        run.verdicts(),
        name.startsWith("module")
            ? ModuleMutants.killed(run.source(), run.out().resolve("tests/test_module.c"))
            : "",
        run.shares(),
        run.passes());
  }

  private void rules() throws IOException, InterruptedException {
    Path task = source("many-rules", "rules.c", generated("rules.py"));
    TestCompRun.Result result =
        new TestCompRun(task, List.of(), task.resolveSibling("work")).compare(RULES_SECONDS);
    System.out.println(
        "\n"
            + "| subject | seconds | branches | Farkas | random | ratio | libFuzzer | ratio |"
            + " remark |");
    System.out.println("|---".repeat(9) + "|");
    System.out.printf(
        Locale.ROOT,
        "| many-rules | %.0f | %d | %d | %d | %s | %d | %s | %s |%n",
        result.seconds(),
        result.branches(),
        result.farkas(),
        result.random(),
        ratio(result.farkas(), result.random()),
        result.fuzzer(),
        ratio(result.farkas(), result.fuzzer()),
        result.remark());
  }

  private static String ratio(double own, double other) {
    return String.format(Locale.ROOT, "%.2f", own / other);
  }

  /** Each run has a new folder, so it finds no stored results. */
  private Path source(String name, String file, String text) throws IOException {
    return Files.writeString(Files.createTempDirectory(work, name + "-").resolve(file), text);
  }

  private String generated(String script, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("python3", SUBJECTS.resolve(script).toString()));
    command.addAll(List.of(arguments));
    return Measured.timed(command, work).decided().output();
  }
}
