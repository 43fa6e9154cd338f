import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import field.JavaSuite;
import field.JavaTools;
import field.MavenJars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** {@code benchmarks/java}: the tables of {@code docs/java-figures.md}. */
@NullMarked
final class JavaClasses {
  private final Path root;
  private final Arguments options;
  private final Path folder;
  private final JsonNode manifest;

  private JavaClasses(Path root, Arguments options) throws Exception {
    this.root = root;
    this.options = options;
    this.folder =
        Files.createDirectories(
            options.path("--folder").orElse(root.resolve("target/java-benchmark")));
    this.manifest = new ObjectMapper().readTree(root.resolve("benchmarks/java.json").toFile());
  }

  public static void main(String[] arguments) throws Exception {
    Arguments given =
        new Arguments(
            "java --table=NAME --budget=TIME --jobs=N --only=NAME,... --folder=DIR --resume=yes"
                + " --millis=N --seeds=N --write",
            arguments);
    JavaClasses benchmark = new JavaClasses(Arguments.ROOT, given);
    switch (given.text("--table").orElse("coverage")) {
      case "coverage" -> benchmark.coverage();
      case "components" -> benchmark.components();
      case "hadoop" -> benchmark.hadoop();
      case "mutation" -> benchmark.mutation();
      case "hybrids" -> benchmark.hybrids(given.has("--write"));
      default -> given.refuse("--table is coverage, components, hadoop, mutation or hybrids");
    }
  }

  private void coverage() throws Exception {
    System.out.println(
        "| class | branches | covered | only by findings | JaCoCo's agent | tests | passes |\n"
            + "|---|---|---|---|---|---|---|");
    List<JavaRun> all = new ArrayList<>();
    StringBuilder totals =
        new StringBuilder(
            "\n| library | covered | in the suites | JTExpert as printed |\n|---|---|---|---|\n");
    List<JavaRun> runs = generate(manifest.get("libraries"), List.of(), "coverage", "30s");
    List<JavaSuite.Outcome> checks = check(runs);
    for (int i = 0; i < runs.size(); i++) {
      JavaRun run = runs.get(i);
      System.out.printf(
          "| %s | %d | %d | %d | %d | %d | %s |%n",
          run.simpleName(),
          run.targets("total"),
          run.targets("covered"),
          run.targets("notInSuite"),
          checks.get(i).branches(),
          run.result().get("tests").size() - run.result().get("findings").size(),
          checks.get(i).failure().isEmpty() ? "yes" : "NO");
    }
    for (JsonNode library : manifest.get("libraries")) {
      List<JavaRun> own =
          runs.stream().filter(run -> texts(library.get("classes")).contains(run.name())).toList();
      totals.append(
          "| %s | %s | %s %% |\n"
              .formatted(library.get("name").asText(), shares(own), library.get("printed")));
      all.addAll(own);
    }
    System.out.println(totals + "| all | " + shares(all) + " | 75.0 % |");
  }

  private static String shares(List<JavaRun> runs) {
    return percent(runs, run -> run.targets("covered"))
        + " | "
        + percent(runs, run -> run.targets("covered") - run.targets("notInSuite"));
  }

  private static String percent(List<JavaRun> runs, ToIntFunction<JavaRun> part) {
    return "%.1f %%"
        .formatted(
            100.0
                * runs.stream().mapToInt(part).sum()
                / runs.stream().mapToInt(run -> run.targets("total")).sum());
  }

  private void components() throws Exception {
    Map<String, String> printed = new LinkedHashMap<>();
    printed.put("", "75.2 %");
    printed.put("sequences", "65.9 %");
    printed.put("seeding", "69.7 %");
    printed.put("seeding-rate", "74.1 %");
    printed.put("diversification", "73.9 %");
    printed.put("anonymous", "74.8 %");
    printed.put("sequences,seeding,diversification,anonymous", "about 61 %");
    System.out.println("| `--without` | covered | as printed |\n|---|---|---|");
    for (Map.Entry<String, String> variant : printed.entrySet()) {
      List<String> without =
          variant.getKey().isEmpty() ? List.of() : List.of("--without", variant.getKey());
      List<JavaRun> runs =
          generate(
              manifest.get("libraries"),
              texts(manifest.get("components")),
              "without-" + variant.getKey(),
              "10s",
              Stream.concat(Stream.of("--strategy", "jtexpert"), without.stream())
                  .toArray(String[]::new));
      System.out.printf(
          "| %s | %s | %s |%n",
          variant.getKey().isEmpty() ? "nothing" : variant.getKey(),
          percent(runs, run -> run.targets("covered")),
          variant.getValue());
    }
  }

  private void hadoop() throws Exception {
    List<JavaRun> runs =
        generate(manifest.get("hadoop"), List.of(), "hadoop", "10s", "--criterion", "exceptions");
    Map<String, List<JsonNode>> byType = new TreeMap<>();
    runs.forEach(
        run ->
            run.result()
                .get("findings")
                .forEach(
                    each ->
                        byType
                            .computeIfAbsent(each.get("kind").asText(), _ -> new ArrayList<>())
                            .add(each)));
    System.out.println("| exception | lines | classes |\n|---|---|---|");
    byType.entrySet().stream()
        .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
        .forEach(
            each ->
                System.out.printf(
                    "| %s | %d | %d |%n",
                    each.getKey(),
                    each.getValue().size(),
                    each.getValue().stream()
                        .map(finding -> finding.get("file"))
                        .distinct()
                        .count()));
    System.out.printf(
        "%n%d classes, %d findings, %s of the targets covered; the tests of %d classes compile and"
            + " pass%n",
        runs.size(),
        byType.values().stream().mapToInt(List::size).sum(),
        percent(runs, run -> run.targets("covered")),
        check(runs).stream().filter(each -> each.failure().isEmpty()).count());
  }

  private void mutation() throws Exception {
    JavaTools tools = JavaTools.fetch(root);
    List<JavaRun> runs =
        generate(manifest.get("libraries"), texts(manifest.get("mutation")), "mutation", "10s");
    check(runs);
    System.out.println("| class | mutants killed | score |\n|---|---|---|");
    inParallel(
            runs.stream()
                .<Callable<String>>map(
                    run ->
                        () -> "| %s | %s |".formatted(run.simpleName(), run.mutationScore(tools)))
                .toList())
        .forEach(System.out::println);
  }

  private void hybrids(boolean write) throws Exception {
    Map<String, List<Path>> classes = new LinkedHashMap<>();
    for (JsonNode library : manifest.get("hybrids")) {
      for (String name : selected(library, List.of())) {
        classes.put(name, jars(library));
      }
    }
    String table =
        new JavaHybrids(
                folder.resolve("hybrids"),
                options.number("--millis", 1000),
                options.number("--seeds", 3))
            .table(classes);
    System.out.println(table);
    if (write) {
      Results.writeSectionOf(root.resolve("docs/java-figures.md"), "hybrids", table);
    }
  }

  /** The classes of a library that {@code --only} names, or else {@code names}; all for none. */
  private List<String> selected(JsonNode library, List<String> names) {
    List<String> only = options.has("--only") ? options.list("--only") : names;
    return texts(library.get("classes")).stream()
        .filter(name -> only.isEmpty() || only.contains(name.substring(name.lastIndexOf('.') + 1)))
        .toList();
  }

  /** Runs the classes of some libraries; with {@code names}, only those with these simple names. */
  private List<JavaRun> generate(
      JsonNode libraries, List<String> names, String table, String budget, String... more)
      throws Exception {
    List<String> arguments =
        Stream.concat(
                Stream.of("--budget", options.text("--budget").orElse(budget)), Stream.of(more))
            .toList();
    List<Callable<JavaRun>> tasks = new ArrayList<>();
    for (JsonNode library : libraries) {
      List<Path> jars = jars(library);
      selected(library, names)
          .forEach(
              name ->
                  tasks.add(
                      () ->
                          options.has("--resume")
                                  && Files.exists(
                                      folder.resolve(Path.of(table, name, name, "result.json")))
                              ? new JavaRun(
                                  name,
                                  jars,
                                  folder.resolve(Path.of(table, name, name)),
                                  new Measured(0, 0, 0, ""))
                              : JavaRun.of(
                                  root,
                                  name,
                                  jars,
                                  folder.resolve(Path.of(table, name)),
                                  arguments)));
    }
    List<JavaRun> runs = inParallel(tasks);
    runs.stream()
        .filter(each -> each.run().exit() > 1)
        .forEach(each -> System.out.println("FAILED: " + each.name() + "\n" + each.run().output()));
    return runs.stream().filter(each -> each.run().exit() <= 1).toList();
  }

  private List<JavaSuite.Outcome> check(List<JavaRun> runs) throws Exception {
    JavaTools tools = JavaTools.fetch(root);
    return inParallel(
        runs.stream().<Callable<JavaSuite.Outcome>>map(run -> () -> run.check(tools)).toList());
  }

  private <T> List<T> inParallel(List<Callable<T>> tasks) throws Exception {
    try (ExecutorService pool = Executors.newFixedThreadPool(options.number("--jobs", 2))) {
      List<T> results = new ArrayList<>();
      for (Future<T> each : pool.invokeAll(tasks)) {
        results.add(each.get());
      }
      return results;
    }
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  private List<Path> jars(JsonNode library) throws Exception {
    return MavenJars.fetch(folder.resolve("jars"), library.get("artifacts"));
  }
}
