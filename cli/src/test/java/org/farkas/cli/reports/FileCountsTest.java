package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The summary on the console and the HTML report give each file the same number of targets. */
@NullMarked
@WithoutLibrarySearch
class FileCountsTest extends ProjectFixture {
  @Test
  void aFunctionOfAHeaderCountsInTheHeader() throws IOException {
    file("util.h", "static inline int clamp(int x) { if (x > 9) return 9; return x; }\n");
    file("lone.h", "static inline int lone(int x) { return x; }\n");
    file("a.c", "#include \"util.h\"\nint a(int x) { if (x < 0) return 0; return clamp(x); }\n");
    file("data.c", "int table[3];\n");
    file("bad.c", "int bad( {\n");
    file("excluded.c", "int excluded(int x) { return x; }\n");

    run("--exclude=excluded.c", "--strengthen=off");

    assertThat(console())
        .containsOnly(
            entry("a.c", 3), entry("util.h", 3), entry("not tested", 2), entry("total", 8));
    assertThat(html())
        .containsOnly(
            entry("a.c", 3),
            entry("util.h", 3),
            entry("bad.c", 1),
            entry("lone.h", 1),
            entry("Total", 8));
  }

  @Test
  @InTier(Tier.ALL)
  void anUntestedMethodCountsInItsHeader() throws IOException {
    file(
        "box.hpp",
        """
        class Box {
         public:
          int get(int x) const { return x > 0 ? 1 : 0; }
          int put(int x);
         private:
          int unused(int x) { return x > 5 ? 1 : 0; }
        };
        """);
    file("box.cpp", "#include \"box.hpp\"\nint Box::put(int x) { return x > 2 ? 1 : 0; }\n");

    run("--framework=plain", "--strengthen=off");

    assertThat(said()).contains("Not tested", "unused");
    assertThat(console()).containsOnlyKeys("box.cpp", "box.hpp", "total");
    assertThat(html())
        .containsEntry("box.cpp", console().get("box.cpp"))
        .containsEntry("box.hpp", console().get("box.hpp"))
        .containsEntry("Total", console().get("total"));
  }

  @Test
  @InTier(Tier.ALL)
  void aHeaderOnlyLibraryHasNoRowForItsGeneratedSource() throws IOException {
    file("util.h", "static inline int clamp(int x) { if (x > 9) return 9; return x; }\n");

    run("--strengthen=off");

    assertThat(console()).containsOnly(entry("util.h", 3), entry("total", 3));
    assertThat(said()).containsPattern("(?m)^util.h .* 2$");
    assertThat(html()).containsOnly(entry("util.h", 3), entry("Total", 3));
  }

  private Map<String, Integer> console() {
    return targets("(?m)^(\\S+|not tested) +\\d+ +(\\d+)( +\\d+)+$", said());
  }

  private Map<String, Integer> html() throws IOException {
    String page = text("farkas-out/report/index.html");
    int start = page.indexOf("<h2 id=\"files\">");
    String table = page.substring(start, page.indexOf("</table>", start));
    return targets("(?m)^ *(\\S+) +[\\d.]+ % +(\\d+)", table.replaceAll("<[^>]*>", " "));
  }

  private static Map<String, Integer> targets(String row, String table) {
    return Pattern.compile(row)
        .matcher(table)
        .results()
        .collect(Collectors.toMap(each -> each.group(1), each -> Integer.valueOf(each.group(2))));
  }
}
