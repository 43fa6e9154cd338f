package org.farkas.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Maven modules of the product, for tests that read all its sources or classes. */
public final class Modules {
  /** The checkout. Tests run in the folder of their module. */
  public static final Path ROOT = Path.of(Files.isDirectory(Path.of("../core")) ? ".." : "../..");

  public static final List<String> ALL =
      List.of(
          "core",
          "pipeline",
          "solver",
          "c/program",
          "c/clang",
          "c/entries",
          "c/frontend",
          "c/checker",
          "c/machine",
          "c/suite",
          "c/search",
          "c/systems",
          "c/library",
          "c/app",
          "c/project",
          "c/diff",
          "c/evidence",
          "agent",
          "bytecode",
          "jvm",
          "cli");

  private Modules() {}

  /** The files below the same folder of every module. */
  public static List<Path> files(String folder) throws IOException {
    List<Path> all = new ArrayList<>();
    for (String module : ALL) {
      all.addAll(files(module, folder));
    }
    return all;
  }

  public static List<Path> files(String module, String folder) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve(folder))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
