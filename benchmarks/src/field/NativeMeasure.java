package field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Measures C and C++: one project run, then the delivered suites with gcc, clang and llvm-cov. */
@NullMarked
record NativeMeasure(Path launcher) implements Measure {
  private static final int MUTANTS_PER_CODE_BASE = 60;
  private static final String BUDGET_OF_LARGE_FILES = "75s";
  private static final Duration LIMIT = Duration.ofMinutes(4);

  @Override
  public List<String> choose(CodeBase base, Path project, Path scratch) throws IOException {
    return NativeFiles.choose(base, project, scratch);
  }

  @Override
  public Score measure(CodeBase base, Path project, Path scratch) throws IOException {
    List<CompileEntry> entries = CompileEntry.read(project);
    List<Path> paths = base.files().stream().map(project::resolve).toList();
    Map<MeasuredFile, CompileEntry> files = new LinkedHashMap<>();
    Set<Path> otherFiles = new TreeSet<>();
    for (Path path : paths) {
      CompileEntry entry = CompileEntry.of(path, entries);
      LlvmCoverage source = LlvmCoverage.ofSource(entry, !entry.file().equals(path), scratch);
      files.put(MeasuredFile.of(path, source), entry);
      otherFiles.addAll(source.files());
    }
    List<Path> modules = files.values().stream().map(CompileEntry::file).distinct().toList();
    otherFiles.removeIf(
        file -> !file.startsWith(project) || paths.contains(file) || modules.contains(file));

    Path out = scratch.resolve("out");
    List<String> remarks = new ArrayList<>();
    List<String> words = new ArrayList<>(List.of(launcher + "", "generate", ".", "--out=" + out));
    modules.forEach(file -> words.add("--include=" + project.relativize(file)));
    otherFiles.forEach(file -> words.add("--exclude=" + project.relativize(file)));
    int functions = files.keySet().stream().mapToInt(file -> file.functions().size()).sum();
    if (functions > NativeFiles.MOST_FUNCTIONS) {
      words.add("--total-budget=" + BUDGET_OF_LARGE_FILES);
      remarks.add(functions + " functions, so `--total-budget " + BUDGET_OF_LARGE_FILES + "`");
    }
    Command run = Command.run(project, LIMIT, words);
    Files.writeString(scratch.resolve("generate.txt"), words + "\n" + run.output());
    if (run.status() != 0 && run.status() != 1) {
      remarks.add(run.status() == Command.TIMED_OUT ? "timed out" : "exit code " + run.status());
    }

    Results results = new Results(project, out, json(out.resolve("project.json")));
    Score sum = Score.ofRun(results.topFindings(paths), run.seconds(), remarks);
    for (Map.Entry<MeasuredFile, CompileEntry> each : files.entrySet()) {
      MutantSchema schema =
          new MutantSchema(
              each.getKey(), each.getValue(), MUTANTS_PER_CODE_BASE / files.size(), scratch);
      sum = sum.plus(score(each.getKey(), results.suite(each.getValue()), schema, results));
    }
    return sum;
  }

  private static Score score(
      MeasuredFile source, Optional<Suite> delivered, MutantSchema schema, Results results)
      throws IOException {
    String name = "`" + source.path().getFileName() + "`";
    Share mutants = new Share(0, schema.mutants().size());
    if (delivered.isEmpty() || !delivered.get().passes()) {
      String remark = name + (delivered.isEmpty() ? " has no suite" : " has a suite that fails");
      return new Score(
          source.decided(results.targets(source, false)),
          source.branches(),
          mutants,
          Share.NONE,
          new Share(0, 1),
          0,
          Share.NONE,
          0,
          List.of(remark));
    }
    Suite suite = delivered.get();
    CompletableFuture<Boolean> sanitized =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return suite.passesUnderSanitizers();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    Optional<LlvmCoverage> coverage = suite.coverage();
    MeasuredFile covered = coverage.map(source::with).orElse(source);
    List<Mutant> reached =
        schema.mutants().stream().filter(each -> covered.isExecuted(each.start())).toList();
    Optional<Integer> killed = reached.isEmpty() ? Optional.of(0) : suite.kills(schema, reached);
    List<String> remarks = new ArrayList<>();
    if (coverage.isEmpty() || killed.isEmpty()) {
      remarks.add(name + ": the suite fails in the build for llvm-cov or for mutants");
    }
    return new Score(
        source.decided(results.targets(source, true)),
        covered.branches(),
        new Share(killed.orElse(0), mutants.whole()),
        new Share(killed.orElse(0), reached.size()),
        new Share(sanitized.join() ? 1 : 0, 1),
        0,
        new Share(SourceText.read(suite.file()).nonBlankLines(), source.source().nonBlankLines()),
        0,
        remarks);
  }

  /** The output folder of a run, in the formats of docs/formats. Any part may be missing. */
  private record Results(Path project, Path out, JsonNode summary) {
    Optional<Suite> suite(CompileEntry entry) {
      return summary
          .path("files")
          .valueStream()
          .filter(module -> fileOf(module).equals(entry.file()) && module.hasNonNull("suite"))
          .map(module -> new Suite(out.resolve(module.path("suite").asText())))
          .findFirst();
    }

    int topFindings(List<Path> files) {
      Stream<JsonNode> findings = summary.path("findings").valueStream();
      return (int)
          findings
              .filter(each -> each.path("rank").asInt() == 1 && files.contains(fileOf(each)))
              .count();
    }

    List<MeasuredFile.Target> targets(MeasuredFile file, boolean suitePasses) throws IOException {
      List<MeasuredFile.Target> targets = new ArrayList<>();
      if (summary.isMissingNode() || !Files.isDirectory(out.resolve("modules"))) {
        return targets;
      }
      try (Stream<Path> found =
          Files.find(out.resolve("modules"), 2, (path, _) -> path.endsWith("result.json"))) {
        for (Path result : found.toList()) {
          for (JsonNode item : json(result).path("items")) {
            String verdict = item.path("verdict").asText();
            boolean inSuite = verdict.equals("covered") && !item.hasNonNull("notInSuite");
            if (fileOf(item).equals(file.path())) {
              targets.add(
                  new MeasuredFile.Target(
                      item.path("line").asInt(),
                      verdict.equals("infeasible") || (inSuite && suitePasses)));
            }
          }
        }
      }
      return targets;
    }

    private Path fileOf(JsonNode node) {
      return project.resolve(node.path("file").asText()).normalize();
    }
  }

  private static JsonNode json(Path file) throws IOException {
    return Files.exists(file)
        ? new ObjectMapper().readTree(file.toFile())
        : MissingNode.getInstance();
  }
}
