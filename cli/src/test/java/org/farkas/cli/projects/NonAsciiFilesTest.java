package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.junit.jupiter.api.Test;

/** Clang escapes the names of these files in its line markers. */
@WithoutLibrarySearch
class NonAsciiFilesTest extends ProjectFixture {
  @Test
  void findingsHaveTheirPathAndColumn() throws IOException {
    file("src/maß.h", "static int rest(int x) { return 7 % ~x; }\n");
    file(
        "src/größe.c",
        """
        #include "maß.h"
        int part(int x) { return 7 / ~x; }
        """);
    assertThat(run("--budget", "300ms")).as(said()).isLessThan(2);
    assertThat(project().get("findings"))
        .map(it -> "%s:%s:%s".formatted(it.get("file").asText(), it.get("line"), it.get("column")))
        .containsExactlyInAnyOrder("src/größe.c:2:28", "src/maß.h:1:35");
  }
}
