package org.farkas.report;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.model.ControlFlow;
import org.farkas.model.DecisionModel;
import org.farkas.model.SourceFunction;
import org.jspecify.annotations.NullMarked;

/**
 * {@code outline.json}: what reports need to know of the source besides the targets. See {@code
 * docs/internals/formats/outline.md}.
 *
 * @param root the folder from which the result's relative paths start, as seen from the result
 * @param sources by file, its SHA-256
 */
@NullMarked
public record Outline(int format, String root, Map<String, String> sources, List<Body> functions) {
  public static final String FILE_NAME = "outline.json";
  public static final int FORMAT = 1;

  /** A function with its control-flow graph. Block 0 is the entry and block 1 the exit. */
  public record Body(String name, String file, int line, List<Block> blocks, List<Edge> edges) {}

  /**
   * Statements that run in sequence, or one branching statement.
   *
   * @param statements the first few and the last
   * @param omitted how many are left out before the last
   */
  public record Block(List<ControlFlow.Node> statements, int omitted) {}

  /**
   * An edge between blocks.
   *
   * @param branch the id of its decision outcome or switch label, such as {@code d3.true}; or empty
   * @param text its caption; or empty
   */
  public record Edge(int from, int to, String branch, String text) {}

  /**
   * Describes some functions of a model.
   *
   * @param root the folder from which the model's relative paths start
   * @param folder of the result
   */
  public static Outline of(DecisionModel model, Set<String> names, Path root, Path folder) {
    List<Body> functions = new ArrayList<>();
    Set<String> files = new HashSet<>(Set.of(model.file().toString()));
    for (SourceFunction each : model.functions()) {
      if (names.contains(each.name())) {
        files.add(each.where().file());
        model
            .controlFlow(each.name())
            .ifPresent(flow -> functions.add(BasicBlocks.of(model, each, flow)));
      }
    }
    Map<String, String> sources = new TreeMap<>();
    files.forEach(file -> sources.put(file, hash(root, file)));
    sources.values().removeIf(String::isEmpty);
    Path relative = ProjectFiles.real(folder).relativize(ProjectFiles.real(root));
    return new Outline(FORMAT, relative.toString(), sources, functions);
  }

  /** Empty for a class without source, and for a name that a {@code #line} directive made up. */
  private static String hash(Path root, String name) {
    try {
      Path file = root.resolve(name);
      return Files.isRegularFile(file) ? ContentHash.ofFile(file) : "";
    } catch (InvalidPathException _) {
      return "";
    }
  }
}
