package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Measures C and C++: one project run, then the delivered suites with gcc, clang and llvm-cov. */
@NullMarked
record NativeMeasure(Generator generator) implements Measure {
  private static final int MUTANTS_PER_CODE_BASE = 60;

  @Override
  public List<String> choose(CodeBase base, Path project, Path scratch) throws IOException {
    return NativeFiles.choose(base, project, scratch);
  }

  @Override
  public Score measure(CodeBase base, Path project, Path scratch) throws IOException {
    NativeScope scope = NativeScope.of(base, project, scratch);
    Map<MeasuredFile, CompileEntry> files = scope.files();
    Path out = scratch.resolve("out");
    List<String> remarks = scope.remarks();
    Command run = generator.generate(project, NativeScope.LIMIT, scope.arguments(), out);
    if (!Generator.finished(run)) {
      remarks.add(run.failure());
    }

    NativeResults results = NativeResults.read(project, out);
    Score sum = Score.ofRun(results.topFindings(scope.paths()), run.seconds(), remarks);
    List<NativeFileCheck> checks = new ArrayList<>();
    try (Workers workers = new Workers()) {
      files.forEach(
          (file, entry) -> {
            int mutants = MUTANTS_PER_CODE_BASE / files.size();
            Workers.Pending<MutantSchema> schema =
                workers.start(() -> new MutantSchema(file, entry, mutants, scratch));
            checks.add(
                NativeFileCheck.start(
                    file, schema, results.suite(entry), base.set().equals("work"), workers));
          });
    }
    // Mutants run after all builds have ended, because a timeout counts as a kill.
    for (NativeFileCheck check : checks) {
      sum = sum.plus(check.score(results.targets(check.source(), check.passes()), scratch));
    }
    return sum;
  }
}
