package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.data.ExecutionDataStore;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;

/** The class files of one source file, by binary name. */
@NullMarked
public record ClassFiles(Map<String, byte[]> bytes) {
  private static final int MAJOR_VERSION_OFFSET = 6;
  private static final int MAJOR_VERSION_MINUS_RELEASE = 44;

  List<String> names() {
    return bytes.keySet().stream().sorted().toList();
  }

  public List<String> topLevelNames() {
    return names().stream()
        .filter(name -> names().stream().noneMatch(outer -> name.startsWith(outer + "$")))
        .toList();
  }

  /** Returns the Java release of the classes, or 8 if that is later: JUnit 5 needs it. */
  int release() {
    return bytes.values().stream()
        .mapToInt(each -> new ClassReader(each).readUnsignedShort(MAJOR_VERSION_OFFSET))
        .map(major -> major - MAJOR_VERSION_MINUS_RELEASE)
        .reduce(8, Math::max);
  }

  public long branchCount() throws IOException {
    return branches(new ExecutionDataStore()).whole();
  }

  public Share branches(ExecutionDataStore probes) throws IOException {
    CoverageBuilder coverage = new CoverageBuilder();
    for (Map.Entry<String, byte[]> each : bytes.entrySet()) {
      new Analyzer(probes, coverage).analyzeClass(each.getValue(), each.getKey());
    }
    ICounter branches = coverage.getBundle("").getBranchCounter();
    return new Share(branches.getCoveredCount(), branches.getTotalCount());
  }

  void writeTo(Path folder) throws IOException {
    for (Map.Entry<String, byte[]> each : bytes.entrySet()) {
      Path file = folder.resolve(each.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.resolveSibling(""));
      Files.write(file, each.getValue());
    }
  }
}
