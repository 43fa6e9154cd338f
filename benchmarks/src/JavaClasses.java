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

/** {@code benchmarks/java}: repeats the experiments of Sakti (2014) on Java libraries. */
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
            "java --table=NAME --budget=TIME --jobs=N --only=NAME,... --folder=DIR --millis=N"
                + " --seeds=N",
            arguments);
    JavaClasses benchmark = new JavaClasses(Arguments.ROOT, given);
    switch (given.text("--table").orElse("components")) {
      case "components" -> benchmark.components();
      case "hadoop" -> benchmark.hadoop();
      case "hybrids" -> benchmark.hybrids();
      default -> given.refuse("--table is components, hadoop or hybrids");
    }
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
    printed.put("sequences,seeding,diversification,anonymous", "about 61 %");
    System.out.println("| `--without` | covered | as printed |\n|---|---|---|");
    for (Map.Entry<String, String> variant : printed.entrySet()) {
      List<String> without =
          variant.getKey().isEmpty() ? List.of() : List.of("--without", variant.getKey());
      List<JavaRun> runs =
          generate(
              manifest.get("libraries"),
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
        generate(manifest.get("hadoop"), "hadoop", "10s", "--criterion", "exceptions");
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

  private void hybrids() throws Exception {
    Map<String, List<Path>> classes = new LinkedHashMap<>();
    for (JsonNode library : manifest.get("hybrids")) {
      for (String name : selected(library)) {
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
  }

  /** The classes of a library that {@code --only} names, or all. */
  private List<String> selected(JsonNode library) {
    List<String> only = options.list("--only");
    return texts(library.get("classes")).stream()
        .filter(name -> only.isEmpty() || only.contains(name.substring(name.lastIndexOf('.') + 1)))
        .toList();
  }

  /** Runs the classes of some libraries. */
  private List<JavaRun> generate(JsonNode libraries, String table, String budget, String... more)
      throws Exception {
    List<String> arguments =
        Stream.concat(
                Stream.of("--budget", options.text("--budget").orElse(budget)), Stream.of(more))
            .toList();
    List<Callable<JavaRun>> tasks = new ArrayList<>();
    for (JsonNode library : libraries) {
      List<Path> jars = jars(library);
      selected(library)
          .forEach(
              name ->
                  tasks.add(
                      () ->
                          JavaRun.of(
                              root, name, jars, folder.resolve(Path.of(table, name)), arguments)));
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
