package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * A finished module. While its settings and files stay the same, it is not even compiled again.
 *
 * @param settings a hash of flags, options and the tool's version
 * @param inputs the hash of each source and header, by its path from the root or, outside the
 *     project, its absolute path; empty if the run left work
 * @param headerFunctions by place and name, the functions of headers that it sees, and whether they
 *     are its own
 * @param outputs its files in the tests folder
 * @param build how its suite is built; empty or one
 * @param budgetMillis the largest total budget of the runs that have searched it; 0 for the default
 */
@NullMarked
public record ModuleState(
    int format,
    String settings,
    Map<String, String> inputs,
    Map<String, Boolean> headerFunctions,
    List<String> outputs,
    List<SuiteBuild> build,
    ModuleReport report,
    long budgetMillis) {
  public static final int FORMAT = 1;
  public static final String FILE_NAME = ModuleReport.FILE_NAME;

  private static final Map<List<Object>, String> SHARED_HASHES = new ConcurrentHashMap<>();

  public static Optional<ModuleState> read(Path folder) {
    return RecordJson.read(folder.resolve(FILE_NAME), ModuleState.class)
        .filter(each -> each.format() == FORMAT);
  }

  /** The hashes of files as they are now; a missing file has an empty one. */
  public static Map<String, String> hashes(Collection<String> files, Path root) {
    return files.stream()
        .distinct()
        .collect(
            Collectors.toMap(
                file -> file,
                file ->
                    file.startsWith("/")
                        ? sharedHash(Path.of(file))
                        : ContentHash.ofFile(root.resolve(file))));
  }

  /** Most modules read the same system headers. No tool can set the time of a change back. */
  private static String sharedHash(Path file) {
    try {
      List<Object> version = List.of(file, Files.readAttributes(file, "unix:ctime,ino,size"));
      return SHARED_HASHES.computeIfAbsent(version, _ -> ContentHash.ofFile(file));
    } catch (IOException _) {
      return "";
    }
  }

  /** Whether a run with this total budget has more time for its open targets; 0 is the default. */
  public boolean goesOnWith(long totalMillis) {
    return effective(totalMillis) > effective(budgetMillis)
        && report.gaps().stream()
            .anyMatch(gap -> gap.kind().needsJustification() && !gap.unsupported());
  }

  private long effective(long totalMillis) {
    return totalMillis > 0 ? totalMillis : ProjectQueue.defaultMillis(report.functions().size());
  }

  /** Whether nothing that it was made from has changed. */
  public boolean holds(String currentSettings, Path root) {
    return settings.equals(currentSettings) && hasSameSources(root);
  }

  /** Whether its sources and headers are known to be unchanged. */
  public boolean hasSameSources(Path root) {
    return !inputs.isEmpty() && inputs.equals(hashes(inputs.keySet(), root));
  }
}
