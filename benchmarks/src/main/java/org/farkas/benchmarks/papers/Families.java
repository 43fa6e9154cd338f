package org.farkas.benchmarks.papers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Generated;

/**
 * Programs of k copies of one loop each, with its own array and length: {@code scan} has a check in
 * the loop that never fires, {@code valves_rep} counts items and tests the count, {@code
 * valves_nest} has each copy inside the last test of the one before. Branch criterion.
 */
public final class Families {
  static final List<String> NAMES = List.of("scan", "valves_rep", "valves_nest");
  static final List<Integer> COPIES = List.of(1, 2, 5, 10, 20, 50, 100);

  private Families() {}

  /** Writes a program and runs it. */
  static Generated run(Path root, Path scratch, String family, int k, List<String> options)
      throws IOException, InterruptedException {
    Path file = Files.writeString(scratch.resolve(family + k + ".c"), program(family, k));
    return Generated.of(
        root,
        scratch,
        file,
        "unit",
        Stream.concat(Stream.of("--criterion", "branch"), options.stream()).toList());
  }

  static List<Integer> copies(Arguments given) {
    return given.has("--copies")
        ? given.list("--copies").stream().map(Integer::valueOf).toList()
        : COPIES;
  }

  private static String program(String family, int k) {
    String parameters =
        IntStream.range(0, k)
            .mapToObj(i -> "const int a%1$d[], int n%1$d".formatted(i))
            .collect(Collectors.joining(", "));
    StringBuilder body = new StringBuilder();
    for (int i = 0; i < k; i++) {
      body.append(family.equals("scan") ? scan(i) : valves(i, family.equals("valves_nest")));
    }
    if (family.equals("valves_nest")) {
      body.append("    }\n".repeat(k));
    }
    return "int unit(%s)\n{\n    int r = 0;\n\n%s    return r;\n}\n".formatted(parameters, body);
  }

  private static String scan(int i) {
    return """
        int s%1$d = 0;

        while (s%1$d >= 0 && s%1$d < n%1$d) {
            if (s%1$d < 0 || s%1$d >= n%1$d) {
                return -1;
            }
            if (a%1$d[s%1$d] == 0) {
                r++;
            }
            s%1$d = s%1$d + 1;
        }
    """
        .formatted(i);
  }

  private static String valves(int i, boolean nested) {
    return """
        int c%1$d = 0;

        for (int i = 0; i < n%1$d; i++) {
            if (a%1$d[i] == 0) {
                c%1$d++;
            }
        }
        if (c%1$d > 3) {
            r++;
    """
            .formatted(i)
        + (nested ? "" : "    }\n");
  }
}
