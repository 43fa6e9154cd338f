package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Runs Farkas once on the chosen files of a Java project, and checks its suites. */
@NullMarked
final class JavaMeasure implements Measure {
  private static final int FILES = 3;
  private static final int FEWEST_BRANCHES = 6;

  /** The limits are for two processors. With one, the classes cannot run side by side. */
  private static final int SLOWDOWN = Runtime.getRuntime().availableProcessors() == 1 ? 2 : 1;

  private static final Duration GENERATE_LIMIT = Duration.ofSeconds(150).multipliedBy(SLOWDOWN);

  /** The time for Farkas and the checks together. */
  private static final Duration TOTAL_LIMIT = Duration.ofMinutes(4).multipliedBy(SLOWDOWN);

  private final Path checkout;
  private final Generator generator;

  JavaMeasure(Path checkout, Generator generator) {
    this.checkout = checkout;
    this.generator = generator;
  }

  @Override
  public List<String> choose(CodeBase base, Path project, Path scratch) throws IOException {
    List<Path> candidates = new ArrayList<>();
    for (Map.Entry<String, ClassFiles> source :
        JavaProject.read(project).compiledSources(base.sources()).entrySet()) {
      if (source.getValue().branchCount() >= FEWEST_BRANCHES) {
        candidates.add(project.resolve(source.getKey()));
      }
    }
    return TypicalFiles.inOrder(project, candidates).stream().limit(FILES).toList();
  }

  @Override
  public Score measure(CodeBase base, Path project, Path scratch) throws IOException {
    JavaProject prepared = JavaProject.read(project);
    Map<Path, ClassFiles> chosen = chosen(base, prepared);
    Path folder = scratch.toAbsolutePath();
    JavaFileCheck check =
        new JavaFileCheck(
            JavaTools.fetch(checkout),
            prepared.testClassPath(),
            folder.resolve("out"),
            JavaSuite.OWN_JAVA);
    Command run =
        generator.generate(
            folder, GENERATE_LIMIT, arguments(prepared, chosen.values(), folder), check.out());
    Instant deadline = Instant.now().plus(TOTAL_LIMIT).minusMillis((long) (1000 * run.seconds()));
    List<Score> files = scores(check, chosen, folder, deadline);

    List<String> remarks = new ArrayList<>();
    if (run.status() == Command.TIMED_OUT) {
      remarks.add("Farkas was stopped after " + GENERATE_LIMIT.toSeconds() + " s");
    } else if (run.status() > 1) {
      remarks.add("Farkas ended with exit code " + run.status());
    }
    Score ofRun = Score.ofRun((int) check.topFindings(), run.seconds(), remarks);
    return files.stream().reduce(ofRun, Score::plus);
  }

  private static Map<Path, ClassFiles> chosen(CodeBase base, JavaProject project)
      throws IOException {
    if (base.files().isEmpty()) {
      throw new IOException("the manifest names no file of " + base.repository());
    }
    Map<String, ClassFiles> compiled = project.compiledSources(base.sources());
    Map<Path, ClassFiles> chosen = new LinkedHashMap<>();
    for (String file : base.files()) {
      ClassFiles classes = compiled.get(file);
      if (classes == null) {
        throw new IOException(
            "%s has no class of %s; compile it with -g".formatted(base.repository(), file));
      }
      chosen.put(project.root().resolve(file), classes);
    }
    return chosen;
  }

  private static List<String> arguments(
      JavaProject project, Collection<ClassFiles> files, Path folder) throws IOException {
    Path classes = project.mergedClasses(folder.resolve("classes"));
    List<String> words = new ArrayList<>(List.of(classes.toString(), "--framework=junit5"));
    if (!project.libraries().isEmpty()) {
      words.addAll(List.of("--class-path", JavaSuite.joined(project.libraries())));
    }
    for (ClassFiles file : files) {
      file.topLevelNames().forEach(name -> words.addAll(List.of("--include", name)));
    }
    return words;
  }

  /** Checks the files in parallel, one on each processor. */
  private static List<Score> scores(
      JavaFileCheck check, Map<Path, ClassFiles> files, Path folder, Instant deadline)
      throws IOException {
    try (Workers workers = new Workers()) {
      List<Workers.Pending<Score>> pending = new ArrayList<>();
      files.forEach(
          (source, classes) -> {
            Path scratch = folder.resolve("check-" + pending.size());
            pending.add(workers.start(() -> check.score(source, classes, scratch, deadline)));
          });
      List<Score> scores = new ArrayList<>();
      for (Workers.Pending<Score> each : pending) {
        scores.add(each.get());
      }
      return scores;
    }
  }
}
