package org.farkas.job.output;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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

  private static Optional<Integer> firstConflict(Path file) {
    try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      int number = 1;
      for (String line = reader.readLine(); line != null; line = reader.readLine(), number++) {
        if (MARKER.matcher(line).matches()) {
          return Optional.of(number);
        }
      }
      return Optional.empty();
    } catch (IOException _) {
      return Optional.empty(); // whoever needs the file reports that
    }
  }
}
