package org.farkas.benchmarks.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The generated projects of {@code benchmarks/benchmark campaign}, and the comparison of their
 * results.
 */
@NullMarked
final class CampaignProjects {
  private CampaignProjects() {}

  /** Modules of 5 to 15 functions, 10 on average. All include one header that has a function. */
  static Path c(Path folder, int modules) throws IOException {
    Files.createDirectories(folder.resolve("src"));
    Files.writeString(
        Files.createDirectories(folder.resolve("include")).resolve("limit.h"),
        """
        #include <stdint.h>
        int32_t sensor(int channel);
        static inline int32_t limit(int32_t v, int32_t most) { return v > most ? most : v; }
        """);
    for (int module = 0; module < modules; module++) {
      StringBuilder text = new StringBuilder("#include \"limit.h\"\n");
      for (int function = 0; function < 5 + 5 * (module % 3); function++) {
        text.append(
            """
            int step_%1$d_%2$d(int32_t level, uint8_t mode)
            {
                if (mode == %1$d && (level > %2$d || sensor(%2$d) < -40))
                    return limit(level, 900);
                if (mode > 200 && mode < %2$d)
                    return -2;
                for (int i = 0; i < 3; i++)
                    if (level / 4 == 70 * i + %1$d)
                        return i;
                return -1;
            }
            """
                .formatted(module, function + 1));
      }
      Files.writeString(folder.resolve("src/m%02d.c".formatted(module)), text);
    }
    return folder;
  }

  /** Whether a C file has 15 functions. */
  static boolean isLargest(String file) {
    return Integer.parseInt(file.replaceAll("\\D", "")) % 3 == 2;
  }

  /** Classes with state; each but the first uses the one before. */
  static Path java(Path folder, int classes) throws IOException {
    Path sources = Files.createDirectories(folder.resolve("src/shop"));
    for (int number = 0; number < classes; number++) {
      Files.writeString(
          sources.resolve("Stock%d.java".formatted(number)),
          """
          package shop;
          public class Stock%1$d {
            private int count;
            public void add(int more) {
              if (more <= 0 || more > %2$d) throw new IllegalArgumentException("more");
              count += more;
            }
            public boolean take(String order) {
              if (count == 0 || !order.startsWith("o%1$d")) return false;
              count--;
              return true;
            }
            public int compare(Stock%3$d other) { return other.count() > count ? 1 : 0; }
            public int count() { return count; }
          }
          """
              .formatted(number, 10 + number, Math.max(0, number - 1)));
    }
    return folder;
  }

  /**
   * The texts of a project's output, without measurements, reports and what says what was reused.
   */
  static Map<String, String> results(Path project) throws IOException {
    Path out = project.resolve("farkas-out");
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.walk(out)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = out.relativize(file).toString();
        if (!name.startsWith("report/") && !name.contains(".farkas-")) {
          texts.put(
              name,
              Files.readString(file)
                  .replaceAll("\"(reused|\\w+Millis|peakMemoryBytes)\" : \\w+", ""));
        }
      }
    }
    return texts;
  }
}
