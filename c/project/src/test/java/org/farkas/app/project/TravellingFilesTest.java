package org.farkas.app.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.app.project.sources.ModuleSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TravellingFilesTest {
  @TempDir Path folder;

  private void file(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private List<String> travelling(String... flags) {
    Path root = folder.resolve("app");
    TravellingFiles files = new TravellingFiles(root, root.resolve("out"));
    files.add(new ModuleSource("main", Path.of("src/main.c"), List.of(flags)));
    return files.all().stream()
        .map(each -> folder.relativize(each.normalize()).toString())
        .distinct()
        .toList();
  }

  @Test
  void filesThatDirectivesNameTravelWhateverTheirCondition() throws IOException {
    file(
        "app/src/main.c",
        """
        #if 0
        #  include "table.csv"
        #elif __has_include("../../board/pins.h")
        #include <vector>
        #endif
        #define CONFIG "config.h"
        #define KEY "key.pem"
        """);
    file("board/pins.h", "#include \"../board/pins.h\"\n#include \"more.h\"\n");
    for (String name :
        List.of(
            "src/table.csv",
            "src/config.h",
            "src/key.pem",
            "src/other.c",
            "std/vector",
            "std/map",
            "first.h",
            "user.h",
            "../board/more.h")) {
      file("app/" + name, "");
    }

    assertThat(travelling("-isystem", "std", "-include", "first.h", "-DUSER=\"../user.h\""))
        .containsExactlyInAnyOrder(
            "app/src/main.c",
            "app/src/table.csv",
            "app/src/config.h",
            "app/std/vector",
            "app/first.h",
            "app/user.h",
            "board/pins.h",
            "board/more.h");
  }

  @Test
  void allHeadersOfAnIncludeFolderTravelExceptHiddenOnesAndTheOutput() throws IOException {
    for (String name :
        List.of(
            "app/src/main.c",
            "app/net/ip.h",
            "app/notes.txt",
            "app/.cache/a.h",
            "app/out/tests/b.h",
            "app/out/generated/c.h",
            "sdk/d.h")) {
      file(name, "");
    }
    Files.createSymbolicLink(folder.resolve("app/net/loop"), folder.resolve("app"));

    assertThat(travelling("-I.", "-Iout/generated", "-Imissing", "-I" + folder.resolve("sdk")))
        .containsExactlyInAnyOrder("app/src/main.c", "app/net/ip.h", "app/out/generated/c.h");
  }
}
