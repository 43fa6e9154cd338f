package org.farkas.benchmarks.speed;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Measured;
import org.jspecify.annotations.NullMarked;

/** Gives one task of Test-Comp to three generators, and measures their tests with gcov. */
@NullMarked
final class TestCompRun {
  private static final Path HARNESS = Arguments.ROOT.resolve("benchmarks/data/harness");
  private static final Pattern INPUT = Pattern.compile("<input[^>]*>([^<]*)</input>");
  private static final String CLANG = System.getenv().getOrDefault("CLANG", "clang-19");

  /** The exit code of {@code timeout}. */
  private static final int TIMED_OUT = 124;

  private final Path task;
  private final List<String> flags;
  private final Path work;

  /**
   * The branches that the tests of each generator take.
   *
   * @param seconds the time of each generator
   * @param tests the number of Farkas's
   * @param remark why Farkas or random testing failed; empty if neither did
   */
  record Result(
      int branches, double seconds, int farkas, int random, int fuzzer, int tests, String remark) {
    int lead() {
      return farkas - Math.max(random, fuzzer);
    }
  }

  /** The task has the data model ILP32. */
  TestCompRun(Path task, List<String> flags, Path work) throws IOException {
    this.task = task;
    this.flags = Stream.concat(Stream.of("-m32"), flags.stream()).toList();
    this.work = Files.createDirectories(work);
  }

  /**
   * The others get all the time that Farkas takes, and at least its budget. Earlier tests are
   * deleted.
   */
  Result compare(int budgetSeconds) throws IOException, InterruptedException {
    run("rm", "-rf", in("out"), in("farkas"), in("random"), in("corpus"));
    build("gcc", "replay", "-O0 --coverage", "--coverage");
    // An optimiser merges and removes branches, and the generators would not see them.
    build(CLANG, "random", "-O0 -fsanitize-coverage=trace-pc-guard,no-prune", "");
    build(CLANG, "fuzzer", "-O0 -fsanitize=fuzzer-no-link", "-fsanitize=fuzzer");

    Measured farkas = farkas(budgetSeconds);
    String seconds = String.valueOf(Math.max(budgetSeconds, Math.round(farkas.seconds())));
    List<Path> suite = values(suite(), folder("farkas"));
    Measured random =
        Measured.timed(List.of(in("random.exe"), seconds, folder("random").toString()), work);
    fuzz(Double.parseDouble(seconds));

    List<Long> counts = counts("values", suite);
    return new Result(
        counts.size(),
        Double.parseDouble(seconds),
        taken(counts),
        taken(counts("seed", files(folder("random")))),
        taken(counts("bytes", files(folder("corpus")))),
        suite.size(),
        (remark(farkas) + (random.exit() == 0 ? "" : " random testing crashed")).strip());
  }

  /** The folder of the XML files. The task is the only module, and has none after an error. */
  private Path suite() throws IOException {
    Path modules = work.resolve("out/modules");
    List<Path> all = Files.isDirectory(modules) ? files(modules) : List.of();
    return all.stream()
        .filter(Files::isDirectory)
        .findFirst()
        .orElse(modules)
        .resolve("main/test-suite");
  }

  /** A task may overwrite libFuzzer's stack. It then starts again with the time that is left. */
  private void fuzz(double seconds) throws IOException, InterruptedException {
    double left = seconds;
    for (int seed = 1; left >= 1; seed++) {
      List<String> command =
          new ArrayList<>(List.of("timeout", "-s", "KILL", left + 2 + "s", in("fuzzer.exe")));
      command.addAll(List.of("-max_total_time=" + Math.round(left), "-seed=" + seed));
      command.addAll(List.of("-use_value_profile=1", "-timeout=0", "-verbosity=0"));
      command.addAll(List.of("-handle_segv=0", "-handle_bus=0", "-handle_fpe=0", "-handle_ill=0"));
      command.addAll(List.of("-artifact_prefix=" + work + "/", folder("corpus").toString()));
      left -= Measured.timed(command, work).seconds();
    }
    Files.write(folder("corpus").resolve("empty"), new byte[0]); // run first, but never stored
  }

  /** gcov has a pair of branches for each condition, so conditions are targets too. */
  private Measured farkas(int seconds) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("timeout", "-k", "5", String.valueOf(3 * seconds + 15)));
    command.addAll(List.of(Arguments.ROOT + "/farkas", "generate", task.toString()));
    command.addAll(List.of("--function=main", "--framework=test-comp", "--config=none"));
    command.addAll(List.of("--criterion=branch,condition", "--strengthen=off", "--jobs=1"));
    command.addAll(List.of("--budget=" + seconds + "s", "--out=" + in("out"), "--"));
    command.addAll(flags);
    Measured run = Measured.timed(command, work);
    Files.writeString(work.resolve("farkas.txt"), run.output());
    return run;
  }

  private static String remark(Measured farkas) {
    if (farkas.exit() <= 1) {
      return "";
    }
    return farkas.exit() == TIMED_OUT
        ? "stopped at the time limit"
        : Pattern.compile("error: .*\\[([a-z-]+)]")
            .matcher(farkas.output())
            .results()
            .map(each -> each.group(1))
            .findFirst()
            .orElse("exit code " + farkas.exit());
  }

  /** Copies the values of each test of a suite into a file, one value in each line. */
  private static List<Path> values(Path suite, Path folder) throws IOException {
    for (Path test : Files.exists(suite) ? files(suite) : List.<Path>of()) {
      String name = String.valueOf(test.getFileName());
      if (name.endsWith(".xml") && !name.equals("metadata.xml")) {
        Files.write(
            folder.resolve(name + ".txt"),
            INPUT.matcher(Files.readString(test)).results().map(each -> each.group(1)).toList());
      }
    }
    return files(folder);
  }

  /** Links the task with one of the harness's programs. Only the task is instrumented. */
  private void build(String compiler, String name, String instrumenting, String linking)
      throws IOException, InterruptedException {
    List<String> compile = new ArrayList<>(List.of(compiler, "-w", "-std=gnu11"));
    compile.addAll(flags);
    compile.addAll(List.of(instrumenting.split(" ", -1)));
    compile.addAll(List.of("-include", HARNESS + "/task.h", "-x", "c", "-c", task.toString()));
    compile.addAll(List.of("-o", in(name + ".o")));
    run(compile.toArray(String[]::new));
    run(compiler, "-m32", "-O2", "-c", HARNESS + "/" + name + ".c", "-o", in("harness.o"));
    run(
        Stream.of(
                compiler,
                "-m32",
                linking,
                in(name + ".o"),
                in("harness.o"),
                "-lm",
                "-o",
                in(name + ".exe"))
            .filter(word -> !word.isEmpty())
            .toArray(String[]::new));
  }

  /** How often the tests take each branch. */
  private List<Long> counts(String format, List<Path> tests)
      throws IOException, InterruptedException {
    Files.deleteIfExists(work.resolve("replay.gcda"));
    Files.write(work.resolve("tests.txt"), tests.stream().map(Path::toString).toList());
    run(in("replay.exe"), format, in("tests.txt"));
    run("sh", "-c", "exec gcov -b -j -t \"$0\" >\"$1\"", in("replay.o"), in("gcov.json"));
    return RecordJson.tree(work.resolve("gcov.json")).findValues("branches").stream()
        .flatMap(JsonNode::valueStream)
        .map(branch -> branch.path("count").asLong())
        .toList();
  }

  private static int taken(List<Long> counts) {
    return (int) counts.stream().filter(count -> count > 0).count();
  }

  private void run(String... command) throws IOException, InterruptedException {
    Measured run = Measured.timed(List.of(command), work);
    if (run.exit() != 0) {
      throw new IOException(String.join(" ", command) + " failed:\n" + run.output());
    }
  }

  private String in(String name) {
    return work.resolve(name).toString();
  }

  private Path folder(String name) throws IOException {
    return Files.createDirectories(work.resolve(name));
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    }
  }
}
