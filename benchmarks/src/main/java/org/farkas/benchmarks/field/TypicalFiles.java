package org.farkas.benchmarks.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Orders the typical files of a code base in a way that nobody chose. */
@NullMarked
final class TypicalFiles {
  private TypicalFiles() {}

  /**
   * Returns the files from the median to the 90th percentile by non-blank lines, relative to the
   * project, in the order of the SHA-256 of that path.
   */
  static List<String> inOrder(Path project, List<Path> candidates) throws IOException {
    Map<Path, Long> lines = new HashMap<>();
    for (Path file : candidates) {
      lines.put(file, SourceText.read(file).nonBlankLines());
    }
    List<Path> bySize = new ArrayList<>(candidates);
    bySize.sort(Comparator.<Path, Long>comparing(lines::get).thenComparing(Path::toString));
    int count = bySize.size();
    return bySize.subList(count / 2, Math.ceilDiv(9 * count, 10)).stream()
        .map(file -> project.relativize(file).toString())
        .sorted(Comparator.comparing(TypicalFiles::hash))
        .toList();
  }

  private static String hash(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
