package field;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The fixed rule that selects the typical source files of a Java project. */
@NullMarked
final class JavaFileChoice {
  private static final int FILES = 3;
  private static final int MIN_BRANCHES = 6;

  private JavaFileChoice() {}

  static List<String> choose(JavaProject project, List<String> sourceRoots) throws IOException {
    Map<String, Long> lines = new HashMap<>();
    for (Map.Entry<String, ClassFiles> each : project.compiledSources(sourceRoots).entrySet()) {
      if (each.getValue().branchCount() >= MIN_BRANCHES) {
        lines.put(each.getKey(), JavaProject.nonBlankLines(project.root().resolve(each.getKey())));
      }
    }
    List<Long> sizes = lines.values().stream().sorted().toList();
    List<String> typical =
        lines.entrySet().stream()
            .filter(each -> each.getValue() >= percentile(sizes, 50))
            .filter(each -> each.getValue() <= percentile(sizes, 90))
            .map(Map.Entry::getKey)
            .toList();
    return (typical.size() < FILES ? lines.keySet() : typical)
        .stream().sorted(Comparator.comparing(JavaFileChoice::sha256)).limit(FILES).toList();
  }

  /** Uses the nearest-rank method. */
  private static long percentile(List<Long> sorted, int percent) {
    return sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1);
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
