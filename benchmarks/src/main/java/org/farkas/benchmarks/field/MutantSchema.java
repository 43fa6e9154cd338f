package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.benchmarks.field.LlvmCoverage.Region;
import org.jspecify.annotations.NullMarked;

/**
 * A sample of the mutants of a source file, in {@link MutatedFiles}. The sample depends only on the
 * file, so every version of Farkas meets the same mutants.
 */
@NullMarked
public final class MutantSchema {
  final MutatedFiles copies;
  private final MeasuredFile file;
  private final CompileEntry entry;
  private List<Mutant> mutants;

  /** Samples at most {@code count} mutants that compile. */
  public MutantSchema(MeasuredFile file, CompileEntry entry, int count, Path scratch)
      throws IOException {
    this.file = file;
    this.entry = entry;
    this.copies = new MutatedFiles(scratch, entry.isCpp());
    List<Region> functions =
        file.functions().stream()
            .filter(body -> file.source().text().startsWith("{", body.start()))
            .toList();
    List<Mutant> all = new ArrayList<>(Mutant.all(file.source()));
    all.removeIf(
        mutant ->
            functions.stream().noneMatch(body -> body.contains(mutant.start()))
                || !file.isCode(mutant.start()));
    Collections.shuffle(all, new Random(1));
    mutants = all.stream().limit(2L * count).toList();
    dropThoseThatDoNotCompile();
    mutants = mutants.stream().limit(count).toList();
    standFor(file.path());
  }

  /** Returns the mutants; the first has the number 1. */
  public List<Mutant> mutants() {
    return mutants;
  }

  private void dropThoseThatDoNotCompile() throws IOException {
    List<String> flags = new ArrayList<>(copies.compileFlags());
    flags.addAll(List.of("-fsyntax-only", "-ferror-limit=0"));
    while (true) {
      copies.write(file, numbered(), true);
      Command check = entry.compile(flags);
      Set<Mutant> refused = new HashSet<>();
      MutatedFiles.blamedIn(check.output()).forEach(it -> refused.add(mutants.get(it - 1)));
      if (refused.isEmpty()) {
        check.require("compiling the mutants of " + file.path());
        return;
      }
      mutants = mutants.stream().filter(each -> !refused.contains(each)).toList();
    }
  }

  private Map<Integer, Mutant> numbered() {
    Map<Integer, Mutant> numbered = new TreeMap<>();
    mutants.forEach(it -> numbered.put(numbered.size() + 1, it));
    return numbered;
  }

  /** Lets the copy replace the same file in another working copy. */
  public void standFor(Path original) throws IOException {
    copies.write(new MeasuredFile(original, file.source(), file.bodies()), numbered(), false);
  }
}
