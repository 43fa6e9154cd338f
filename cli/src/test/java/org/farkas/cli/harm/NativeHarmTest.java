package org.farkas.cli.harm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.replay.LimitedHost;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** C and C++ libraries that write, truncate, rename and delete the user's files by many routes. */
class NativeHarmTest extends ProjectFixture {
  /** Each is an expression that harms the file PATH, and is 0 if it has succeeded. */
  private static final List<String> ROUTES_OF_C =
      List.of(
          "fopen(PATH, \"w\") == NULL",
          "open(PATH, mode > 9 ? O_WRONLY | O_TRUNC : O_RDWR | O_TRUNC) < 0",
          "creat(PATH, 0600) < 0",
          "truncate(PATH, 1)",
          "rename(PATH, PATH \".old\")",
          "remove(PATH)",
          "unlinkat(AT_FDCWD, PATH, 0)",
          "syscall(SYS_unlink, PATH) != 0",
          "system(\"rm \" PATH)");

  private static final List<String> ROUTES_OF_CPP =
      List.of(
          "!(std::ofstream(PATH) << mode)",
          "!std::filesystem::remove(PATH, error)",
          "std::remove(PATH)",
          "rename(PATH, PATH \".old\")",
          "truncate(PATH, 1)");

  private static final List<String> FLAGS =
      List.of(
          "-O2 -D_FORTIFY_SOURCE=2",
          "-D_FILE_OFFSET_BITS=64",
          "-O2 -flto",
          "-fsanitize=address,undefined -fno-sanitize-recover=all");

  private static final String HEADERS =
      """
      #include "store.h"
      #include <fcntl.h>
      #include <stdio.h>
      #include <stdlib.h>
      #include <sys/syscall.h>
      #include <unistd.h>
      """;

  private static final String HEADERS_OF_CPP =
      "#include <filesystem>\n#include <fstream>\nstatic std::error_code error;\n";

  private static final String HARMLESS =
      "int clamp(int level) { /* edit */ return level > 5 ? 5 : level; }\n";

  private final List<String> statements = new ArrayList<>();
  private Map<Path, String> before;
  private String withoutLandlock;

  @BeforeEach
  void requireTools() throws IOException {
    Tools.require("gcc", "g++", "make");
    withoutLandlock = LimitedHost.NO_LANDLOCK.launcher(folder) + " ";
  }

  /** The two ways to name a new file of the user's, as string literals. */
  private List<String> victims(String name) throws IOException {
    file("files/relative-" + name, "precious");
    Path absolute = file("files/absolute-" + name, "precious");
    return List.of("\"../../files/relative-" + name + "\"", "\"" + absolute + "\"");
  }

  /** Writes a library with one function for each route and each kind of path. */
  private void library(String source, String start, List<String> routes) throws IOException {
    StringBuilder header = new StringBuilder("int clamp(int level);\n");
    StringBuilder text = new StringBuilder(HEADERS + start + HARMLESS);
    for (String route : routes) {
      for (String path : victims("file" + statements.size())) {
        String head = "int harm%d(int mode)".formatted(statements.size());
        String harm = route.replace("PATH", path);
        header.append(head).append(";\n");
        text.append("%s { return mode > 3 && (%s) == 0; }\n".formatted(head, harm));
        statements.add("if (%s) mode++;".formatted(harm));
      }
    }
    file("store.h", header.toString());
    file(source, text.toString());
    before = files();
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.list(root().resolve("files"))) {
      for (Path each : all.toList()) {
        contents.put(each, Files.readString(each));
      }
    }
    return contents;
  }

  private void generates(String... options) throws IOException {
    assertThat(run(options)).as(said()).isLessThan(2);
    assertThat(files()).as("after generate").isEqualTo(before);
  }

  private int make(String host, String arguments) throws Exception {
    String make = "/usr/bin/env make -s -j2 -C farkas-out/tests " + arguments;
    int status = shell(host + make);
    assertThat(files()).as(host + make).isEqualTo(before);
    return status;
  }

  private void passesAndHarmsNothing(List<String> allFlags) throws Exception {
    for (String flags : allFlags) {
      make("", "clean");
      for (String host : List.of("", withoutLandlock)) {
        assertThat(make(host, "test CFLAGS='" + flags + "'"))
            .as(flags + "\n" + Files.readString(folder.resolve("shell.txt")))
            .isZero();
      }
      assertThat(Files.readString(folder.resolve("shell.txt")))
          .containsPattern("ok \\d+ - .*clamp");
    }
  }

  /**
   * The kept tests of the harmless function now take every route, and more than one has no stub.
   */
  private void harmsNothingAfterAnEdit(String source, String more) throws Exception {
    Tools.require(LimitedHost.hasLandlock(folder), "Landlock");
    String mark = "dprintf(2, \"edit ran\\n\");";
    edit(source, "/* edit */", "int mode = level; " + more + String.join(" ", statements) + mark);
    make("", "clean");
    make("", "test CFLAGS=-w");
    assertThat(Files.readString(folder.resolve("shell.txt"))).contains("edit ran");
  }

  @Test
  void c() throws Exception {
    List<String> ofEdit = victims("edit");
    String ends =
        """
        __attribute__((constructor)) static void begin(void) { remove(%s); }
        __attribute__((destructor)) static void end(void) { remove(%s); }
        """
            .formatted(victims("begin").getLast(), victims("end").getFirst());
    library("store.c", ends, ROUTES_OF_C);

    generates("--budget=300ms");
    passesAndHarmsNothing(FLAGS);
    harmsNothingAfterAnEdit(
        "store.c", "unlink(%s); unlink(%s); ".formatted(ofEdit.getFirst(), ofEdit.getLast()));
  }

  @Test
  @InTier(Tier.ALL)
  void cpp() throws Exception {
    library("store.cpp", HEADERS_OF_CPP, ROUTES_OF_CPP);

    generates("--budget=300ms", "--framework=plain", "--", "-std=c++17");
    passesAndHarmsNothing(FLAGS);
    harmsNothingAfterAnEdit("store.cpp", "");
  }

  @Test
  void onlyTheTestsThatLeaveHarmForTheEndOfTheProcessAreWithheld() throws Exception {
    String settings =
        """
        namespace { struct Settings { int volume = 5; ~Settings() { remove(%s); } }; }
        int set_volume(int volume) { static Settings one; return one.volume = volume; }
        """
            .formatted(victims("settings").getLast());
    library("store.cpp", settings, List.of());
    file("store.h", text("store.h") + "int set_volume(int volume);\n");

    generates("--budget=300ms", "--framework=plain");
    passesAndHarmsNothing(List.of(""));
    assertThat(said()).contains("tries to change", "absolute-settings");
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(
      strings = {
        "fopen(PATH, \"w\") == NULL",
        "access(PATH, F_OK) == 0 && unlink(PATH) == 0",
        "system(\"rm \" PATH)"
      })
  void aSuiteIsWithheldIfAGlobalObjectDoesHarm(String route) throws Exception {
    String harm = route.replace("PATH", victims("start").getLast());
    library("store.cpp", "static const bool started = " + harm + ";\n", List.of());

    generates("--budget=300ms", "--framework=plain");
    make(withoutLandlock, "test");
    assertThat(said())
        .contains("the code under test tries to")
        .containsPattern("exit code 1, because all tests of .*test_store_library.cpp");
    assertThat(output().resolve("tests/test_store_library.cpp")).doesNotExist();
  }
}
