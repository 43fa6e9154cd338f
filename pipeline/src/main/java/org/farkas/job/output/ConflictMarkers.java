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
          "(?!report/|existing/)(.*/)?(Makefile|.*\\.(json|c|cpp|h|java|txt|mk|sha256))");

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
    List<String> places =
        files.stream()
            .filter(file -> STORED.matcher(out.relativize(file).toString()).matches())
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
          "restore %s from one of the merged branches, and run farkas generate".formatted(out));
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
