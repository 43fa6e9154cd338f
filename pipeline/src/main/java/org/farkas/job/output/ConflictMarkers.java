package org.farkas.job.output;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** Finds what an unfinished merge has left in an output folder. */
@NullMarked
public final class ConflictMarkers {
  private static final Pattern STORED =
      Pattern.compile(
          "(?!report/|existing/)(.*/)?(Makefile|.*\\.(jsonl?|c|cpp|h|java|txt|mk|sha256))");

  private static final Pattern MARKER = Pattern.compile("(<{7,}|>{7,})( .*)?", Pattern.DOTALL);

  private ConflictMarkers() {}

  /**
   * Checks the stored files. Such a file would else count as damaged, and be written again.
   *
   * @throws DiagnosticException if one has conflict markers
   */
  public static void requireNone(Path out) {
    List<Path> files = new ArrayList<>(ProjectFiles.below(out, ""));
    files.add(out.resolve(Manifest.FILE_NAME));
    ResultFolders.in(out).forEach(each -> files.add(each.resolve(Manifest.FILE_NAME)));
    files.removeIf(file -> !STORED.matcher(out.relativize(file).toString()).matches());
    requireNone(files, out.toString());
  }

  /** The same for some files, which the message calls by a name. */
  public static void requireNone(List<Path> files, String name) {
    List<String> places =
        files.stream()
            .flatMap(file -> firstConflict(file).map(line -> file + ":" + line).stream())
            .toList();
    if (!places.isEmpty()) {
      int others = places.size() - 1;
      throw DiagnosticException.user(
          "merge-conflict",
          places.getFirst()
              + " has the conflict markers of a merge"
              + (others == 0
                  ? ""
                  : ", like %d other file%s".formatted(others, others > 1 ? "s" : "")),
          "keep the tests of both sides, or restore %s from one of the merged branches; then run farkas generate"
              .formatted(name));
    }
  }

  /** Whoever needs a file reports that it cannot be read. */
  private static Optional<Integer> firstConflict(Path file) {
    List<String> lines = ProjectFiles.text(file, StandardCharsets.ISO_8859_1).lines().toList();
    return lines.stream()
        .filter(MARKER.asMatchPredicate())
        .findFirst()
        .map(line -> lines.indexOf(line) + 1);
  }
}
