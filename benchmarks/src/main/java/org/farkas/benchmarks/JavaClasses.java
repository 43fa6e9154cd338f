package org.farkas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import org.farkas.benchmarks.field.JavaSuite;
import org.farkas.benchmarks.field.JavaTools;
import org.farkas.benchmarks.field.MavenJars;
import org.jspecify.annotations.NullMarked;

/** {@code benchmarks/benchmark java}: the default strategy on Java libraries. */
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
    this.manifest = new ObjectMapper().readTree(root.resolve("benchmarks/data/java.json").toFile());
  }

  public static void main(String[] arguments) throws Exception {
    Arguments given =
        new Arguments("java --budget=TIME --jobs=N --only=NAME,... --folder=DIR", arguments);
    new JavaClasses(Arguments.ROOT, given).measure();
  }

  private static String percent(List<JavaRun> runs, ToIntFunction<JavaRun> part) {
    return "%.1f %%"
        .formatted(
            100.0
                * runs.stream().mapToInt(part).sum()
                / runs.stream().mapToInt(run -> run.targets("total")).sum());
  }

  private void measure() throws Exception {
    List<JavaRun> runs = generate(manifest.get("libraries"));
    System.out.println("| class | branches | covered | infeasible |\n|---|---|---|---|");
    runs.forEach(
        it ->
            System.out.printf(
                "| %s | %d | %d | %d |%n",
                it.name(), it.targets("total"), it.targets("covered"), it.targets("infeasible")));
    System.out.printf(
        "%n%s of the branches are covered; the tests of %d classes compile and pass%n",
        percent(runs, run -> run.targets("covered")),
        check(runs).stream().filter(each -> each.failure().isEmpty()).count());
  }

  /** The classes of a library that {@code --only} names, or all. */
  private List<String> selected(JsonNode library) {
    List<String> only = options.list("--only");
    return texts(library.get("classes")).stream()
        .filter(name -> only.isEmpty() || only.contains(name.substring(name.lastIndexOf('.') + 1)))
        .toList();
  }

  /** Runs the classes of some libraries. */
  private List<JavaRun> generate(JsonNode libraries) throws Exception {
    List<String> arguments = List.of("--budget", options.text("--budget").orElse("10s"));
    List<Callable<JavaRun>> tasks = new ArrayList<>();
    for (JsonNode library : libraries) {
      List<Path> jars = jars(library);
      selected(library)
          .forEach(
              name ->
                  tasks.add(() -> JavaRun.of(root, name, jars, folder.resolve(name), arguments)));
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
