package org.farkas.benchmarks.field;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Scores what Farkas delivered for the source files of a Java project.
 *
 * @param out the output folder of {@code farkas generate}
 * @param java runs the suites
 */
@NullMarked
public record JavaFileCheck(JavaTools tools, List<Path> classPath, Path out, Path java) {
  private static final Duration STEP_LIMIT = Duration.ofSeconds(20);
  private static final int MUTANTS_PER_CLASS = 50;

  /** Returns the score of one file, without findings and seconds. PIT stops at the deadline. */
  public Score score(Path source, ClassFiles classes, Path scratch, Instant deadline)
      throws IOException {
    List<String> remarks = new ArrayList<>();
    List<Path> suites = new ArrayList<>();
    long claimed = 0;
    long targets = 0;
    for (String name : classes.topLevelNames()) {
      JsonNode totals = json(out.resolve(name).resolve("result.json")).path("targets");
      if (totals.isMissingNode()) {
        remarks.add("no result for " + name);
        continue;
      }
      targets += totals.path("total").asLong();
      claimed +=
          totals.path("covered").asLong()
              - totals.path("notInSuite").asLong()
              + totals.path("infeasible").asLong();
      suites.addAll(JavaSuite.sources(out, name));
    }

    JavaSuite suite = new JavaSuite(tools, classes, classPath, scratch.resolve("suite"), java);
    JavaSuite.Outcome outcome = suite.test(suites, STEP_LIMIT);
    outcome.failure().ifPresent(remarks::add);
    boolean passes = outcome.failure().isEmpty();
    Optional<JavaSuite.Mutants> mutated = Optional.empty();
    long testLines = 0;
    if (passes && !suites.isEmpty()) {
      mutated = suite.mutate(MUTANTS_PER_CLASS, Duration.between(Instant.now(), deadline));
      if (mutated.isEmpty()) {
        remarks.add("PIT failed or reached the time limit; no mutant counts as killed");
      }
      for (Path each : suites) {
        testLines += SourceText.read(each).nonBlankLines();
      }
    }
    JavaSuite.Mutants mutants =
        mutated.isPresent() ? mutated.get() : untestedMutants(classes, scratch.resolve("count"));
    Survivor.list(mutants.survivors(), source, out.resolveSibling(""));
    long branches = classes.branchCount();
    return new Score(
        new Share(passes ? claimed : 0, Math.max(targets, branches)),
        Share.NONE,
        new Share(passes ? outcome.branches() : 0, branches),
        new Share(mutants.killed(), mutants.total()),
        new Share(mutants.killed(), mutants.covered()),
        Share.NONE,
        0,
        testLines == 0 ? Share.NONE : new Share(testLines, SourceText.read(source).nonBlankLines()),
        0,
        remarks.stream().map(each -> source.getFileName() + ": " + each).toList());
  }

  private JavaSuite.Mutants untestedMutants(ClassFiles classes, Path scratch) throws IOException {
    return new JavaSuite(tools, classes, classPath, scratch)
        .mutate(MUTANTS_PER_CLASS, STEP_LIMIT)
        .orElseThrow(() -> new IOException("PIT cannot count the mutants; see " + scratch));
  }

  long topFindings() throws IOException {
    return json(out.resolve("project.json"))
        .path("findings")
        .valueStream()
        .filter(each -> each.path("rank").asInt() == 1)
        .count();
  }

  /** Reads a result, which a crash may have left missing or incomplete. */
  private static JsonNode json(Path file) throws IOException {
    try {
      return Files.exists(file)
          ? new ObjectMapper().readTree(file.toFile())
          : MissingNode.getInstance();
    } catch (JacksonException _) {
      return MissingNode.getInstance();
    }
  }
}
