package org.farkas.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Maven modules of the product, for tests that read all its sources or classes. */
public final class Modules {
  private Modules() {}

  /** The files below the same folder of every module. */
  public static List<Path> files(String folder) throws IOException {
    List<Path> all = new ArrayList<>();
    for (String module : List.of("core", "solver", "c", "jvm", "cli")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, folder))) {
        files.filter(Files::isRegularFile).forEach(all::add);
      }
    }
    return all;
  }
}
