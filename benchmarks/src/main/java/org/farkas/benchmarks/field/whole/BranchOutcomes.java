package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.farkas.benchmarks.field.LlvmCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * The union of llvm-cov's branch outcomes in several binaries. An outcome is named by its place in
 * the source, so all instances of a template or an inline function share it. Each use of a macro
 * has its own outcomes.
 */
@NullMarked
final class BranchOutcomes {
  // The columns of a region and of a branch in the output of llvm-cov export.
  private static final int REGION_FILE = 5;
  private static final int REGION_EXPANDED_FILE = 6;
  private static final int REGION_KIND = 7;
  private static final int EXPANSION = 1;
  private static final int TRUE_COUNT = 4;
  private static final int FALSE_COUNT = 5;
  private static final int BRANCH_FILE = 6;

  private final SortedSet<String> files = new TreeSet<>();
  private final SortedSet<String> all = new TreeSet<>();
  private final SortedSet<String> taken = new TreeSet<>();

  /**
   * Adds the functions of a file. The names of their outcomes start with its path from the root.
   */
  void add(LlvmCoverage coverage, Path root, Path file) {
    String name = root.relativize(file).toString();
    files.add(name);
    for (JsonNode function : coverage.exported(file)) {
      Map<Integer, JsonNode> expansions = new HashMap<>();
      for (JsonNode region : function.path("regions")) {
        if (region.path(REGION_KIND).asInt() == EXPANSION) {
          expansions.put(region.path(REGION_EXPANDED_FILE).asInt(), region);
        }
      }
      for (JsonNode branch : function.path("branches")) {
        String place = name + uses(branch.path(BRANCH_FILE).asInt(), expansions) + range(branch);
        add(place + " true", branch.path(TRUE_COUNT));
        add(place + " false", branch.path(FALSE_COUNT));
      }
    }
  }

  private void add(String outcome, JsonNode count) {
    all.add(outcome);
    if (count.asLong() > 0) {
      taken.add(outcome);
    }
  }

  /** Returns the places of the macro uses that enclose an expansion, the outermost first. */
  private static String uses(int expansion, Map<Integer, JsonNode> expansions) {
    JsonNode use = expansions.get(expansion);
    return use == null ? "" : uses(use.path(REGION_FILE).asInt(), expansions) + range(use);
  }

  private static String range(JsonNode region) {
    return " %s:%s-%s:%s".formatted(region.path(0), region.path(1), region.path(2), region.path(3));
  }

  Set<String> files() {
    return files;
  }

  Set<String> all() {
    return all;
  }

  Set<String> taken() {
    return taken;
  }
}
