package field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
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
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Measures C and C++: one project run, then the delivered suites with gcc, clang and llvm-cov. */
@NullMarked
record NativeMeasure(Generator generator, OwnTests ownTests) implements Measure {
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
      MeasuredFile file = MeasuredFile.of(path, source);
      if (file.functions().isEmpty()) {
        throw new IOException(
            "clang finds no function in %s; check its flags in compile_commands.json"
                .formatted(path));
      }
      files.put(file, entry);
      otherFiles.addAll(source.files());
    }
    List<Path> modules = files.values().stream().map(CompileEntry::file).distinct().toList();
    otherFiles.removeIf(
        file -> !file.startsWith(project) || paths.contains(file) || modules.contains(file));

    Path out = scratch.resolve("out");
    List<String> remarks = new ArrayList<>();
    List<String> words = new ArrayList<>(List.of("."));
    modules.forEach(file -> words.add("--include=" + project.relativize(file)));
    otherFiles.forEach(file -> words.add("--exclude=" + project.relativize(file)));
    int functions = files.keySet().stream().mapToInt(file -> file.functions().size()).sum();
    if (functions > NativeFiles.MOST_FUNCTIONS) {
      words.add("--total-budget=" + BUDGET_OF_LARGE_FILES);
      remarks.add(functions + " functions, so `--total-budget " + BUDGET_OF_LARGE_FILES + "`");
    }
    Command run = generator.generate(base, project, LIMIT, words, out);
    if (!Generator.finished(run)) {
      remarks.add(run.failure());
    }

    Results results = new Results(project, out, json(out.resolve("project.json")));
    Score sum = Score.ofRun(results.topFindings(paths), run.seconds(), remarks);
    List<NativeFileCheck> checks = new ArrayList<>();
    try (Workers workers = new Workers()) {
      files.forEach(
          (file, entry) -> {
            int mutants = MUTANTS_PER_CODE_BASE / files.size();
            Workers.Pending<MutantSchema> schema =
                workers.start(() -> new MutantSchema(file, entry, mutants, scratch));
            checks.add(NativeFileCheck.start(file, schema, results.suite(entry), workers));
          });
    }
    // Mutants run after all builds have ended, because a timeout counts as a kill.
    for (NativeFileCheck check : checks) {
      Score score = check.score(results.targets(check.source(), check.passes()), scratch);
      String file = project.relativize(check.source().path()).toString();
      ownTests.compare(project, file, check.schema().get(), score.mutants().part(), scratch);
      sum = sum.plus(score);
    }
    return sum;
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

  static JsonNode json(Path file) throws IOException {
    return Files.exists(file)
        ? new ObjectMapper().readTree(file.toFile())
        : MissingNode.getInstance();
  }
}
