package org.farkas.app.project.scope;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** Finds the large single headers of other libraries that lie among a project's own. */
@NullMarked
final class CopiedHeaders {
  private static final long LEAST_BYTES = 50_000;

  /** A copyright stands within so many characters of the start. */
  private static final int HEAD = 4_000;

  private static final Pattern COPYRIGHT = Pattern.compile("(?i)copyright\\b.*?\\d{4}(.*)");
  private static final Pattern NAME = Pattern.compile("\\b[A-Z][A-Za-z]{2,}");

  /** Those that the project's licence names. */
  private final Set<String> authors;

  /** A long licence has the copyright of its own text, and not that of the project. */
  CopiedHeaders(List<Path> licences) {
    this.authors =
        licences.stream()
            .filter(it -> it.toFile().length() <= HEAD)
            .flatMap(CopiedHeaders::holders)
            .collect(Collectors.toSet());
  }

  /** Whether it lies in an include folder beside other files, and has only other authors. */
  boolean has(Path file) {
    Path folder = file.resolveSibling("");
    if (authors.isEmpty()
        || !FileKind.HEADER.has(file)
        || !folder.endsWith("include")
        || file.toFile().length() < LEAST_BYTES) {
      return false;
    }
    List<String> holders = holders(file).toList();
    return !holders.isEmpty()
        && Collections.disjoint(holders, authors)
        && ProjectFiles.entries(folder).size() > 1;
  }

  private static Stream<String> holders(Path file) {
    String text = ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
    return COPYRIGHT
        .matcher(text.substring(0, Math.min(HEAD, text.length())))
        .results()
        .flatMap(line -> NAME.matcher(line.group(1)).results())
        .map(MatchResult::group)
        .filter(it -> !it.equals("All"));
  }
}
