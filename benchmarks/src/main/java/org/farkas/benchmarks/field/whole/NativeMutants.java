package org.farkas.benchmarks.field.whole;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.benchmarks.field.CompileEntry;
import org.farkas.benchmarks.field.LlvmCoverage;
import org.farkas.benchmarks.field.MeasuredFile;
import org.farkas.benchmarks.field.Mutant;
import org.farkas.benchmarks.field.MutantSchema;
import org.farkas.benchmarks.field.Share;
import org.farkas.benchmarks.field.Suite;
import org.jspecify.annotations.NullMarked;

/** The mutants of one sampled C or C++ file. Each suite is run on the survivors that it reaches. */
@NullMarked
final class NativeMutants {
  private static final int PER_FILE = 30;

  private final MeasuredFile cloned;
  private final MutantSchema schema;
  private final List<Mutant> alive;
  private final Set<Mutant> covered = new HashSet<>();

  private NativeMutants(MeasuredFile file, CompileEntry entry, Path inClone, Path scratch)
      throws IOException {
    cloned = new MeasuredFile(inClone, file.source(), file.bodies());
    schema = new MutantSchema(file, entry, PER_FILE, scratch);
    schema.standFor(inClone);
    alive = new ArrayList<>(schema.mutants());
  }

  static List<NativeMutants> sample(NativeSources sources, Path project, Path clone, Path scratch)
      throws IOException {
    SortedMap<String, Long> branches = new TreeMap<>();
    for (String file : sources.files()) {
      branches.put(
          file, sources.outcomes().stream().filter(it -> it.startsWith(file + " ")).count());
    }
    List<NativeMutants> all = new ArrayList<>();
    for (String name : MutantSample.files(branches)) {
      all.add(of(project, name, clone, scratch));
    }
    return all;
  }

  /** A header is compiled as a part of the first source that has its functions. */
  private static NativeMutants of(Path project, String name, Path clone, Path scratch)
      throws IOException {
    Path file = project.resolve(name);
    List<CompileEntry> entries = new ArrayList<>(CompileEntry.read(project.resolve("field-whole")));
    entries.sort(Comparator.comparing(it -> !it.file().equals(file)));
    for (CompileEntry entry : entries) {
      LlvmCoverage code = NativeSources.compile(entry, scratch);
      if (code.files().contains(file)) {
        return new NativeMutants(MeasuredFile.of(file, code), entry, clone.resolve(name), scratch);
      }
    }
    throw new IOException("no compile command has the functions of " + file);
  }

  /** A suite that fails in the build with mutants kills none. */
  void test(Suite suite, LlvmCoverage coverage) throws IOException {
    MeasuredFile run = cloned.with(coverage);
    List<Mutant> reached = alive.stream().filter(it -> run.isExecuted(it.start())).toList();
    covered.addAll(reached);
    if (reached.isEmpty()) {
      return;
    }
    Optional<Path> program = suite.programWith(schema);
    if (program.isEmpty()) {
      System.err.println(suite.programName() + " fails in the build for mutants");
      return;
    }
    alive.removeAll(reached);
    alive.addAll(Suite.survivors(program.get(), schema, reached));
  }

  MutantSample.Kills killed() {
    alive.forEach(
        it ->
            System.err.printf(
                "Survives: %s:%d: '%s' as '%s'%n",
                cloned.path().getFileName(),
                cloned.source().line(it.start()),
                cloned.source().text().substring(it.start(), it.end()),
                it.replacement().strip()));
    int killed = schema.mutants().size() - alive.size();
    return new MutantSample.Kills(
        new Share(killed, schema.mutants().size()), new Share(killed, covered.size()));
  }
}
