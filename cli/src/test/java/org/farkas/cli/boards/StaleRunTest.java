package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.report.BoardRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stored run is stale when a file that its compiler has read changes. */
@WithoutLibrarySearch
class StaleRunTest extends RunFixture {
  private static final List<String> HEADERS =
      List.of("after mark.h", "by_macro.h", "only_gcc.h", "system/vendor.h");

  @BeforeEach
  void generate() throws IOException {
    Files.createDirectory(folder.resolve("system"));
    for (String header : HEADERS) {
      Files.writeString(folder.resolve(header), "/* " + header + " */\n");
    }
    Files.writeString(folder.resolve("unused.h"), "");
    String text =
        """
        \uFEFF#include "after mark.h"
        #define CONFIG "by_macro.h"
        #include CONFIG
        #ifndef __clang__
        #include "only_gcc.h"
        #endif
        #if 0
        #include "unused.h"
        #endif
        #include <stdint.h>
        #include <vendor.h>
        int one(void) { return 1; }
        """;
    String system = folder.resolve("system").toString();
    assertThat(generate(text, "--format", "none", "--", "-isystem", system)).as(said()).isZero();
  }

  private void assertStaleAfterChangeOf(String board, List<String> files) throws IOException {
    BoardRun.Suite suite = stored(board).suites().getFirst();
    Files.writeString(folder.resolve("unused.h"), "/* " + board + " */");
    for (String name : files) {
      assertThat(suite.isCurrent(results())).as("before " + name).isTrue();
      Path file = folder.resolve(name);
      String before = Files.readString(file);
      Files.writeString(file, before + "\n");
      assertThat(suite.isCurrent(results())).as(name).isFalse();
      Files.writeString(file, before);
    }
  }

  @Test
  void everyFileThatTheCompilerReadsCounts() throws IOException {
    assertThat(run()).as(said()).isZero();
    assertStaleAfterChangeOf(BoardRun.HOST, HEADERS);

    assertThat(run("--board", "cortex-m3")).as(said()).isZero();
    assertStaleAfterChangeOf("cortex-m3", HEADERS);
    assertThat(stored("cortex-m3").suites().getFirst().hashes().keySet())
        .anyMatch(path -> path.startsWith("/") && path.endsWith("/stdint.h"));

    Files.writeString(folder.resolve("start.c"), "#include \"start.h\"\nint started;\n");
    Files.writeString(folder.resolve("start.h"), "");
    Files.writeString(folder.resolve("more.ld"), "stack_size = 1;\n");
    Files.writeString(
        folder.resolve("farkas.yaml"),
        """
        boards:
          mine:
            build: gcc {flags} {sources} star*.c more.ld -o {image}
            run: "{image}"
        """);
    assertThat(run("--board", "mine")).as(said()).isZero();
    assertStaleAfterChangeOf("mine", HEADERS);
    assertStaleAfterChangeOf("mine", List.of("start.c", "start.h", "more.ld"));
  }
}
