package org.farkas.app.campaign;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.ScratchFolder;
import org.farkas.base.ContentHash;
import org.farkas.base.Executables;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/** The headers and compilers of a machine, as the driver and its executors compare them. */
@NullMarked
final class Toolchain {
  private static final long TIMEOUT_MILLIS = 60_000;

  private final Map<String, String> hashes = new HashMap<>();
  private final Map<String, String> versions = new HashMap<>();

  /** Empty if the file is missing. */
  String hash(String file) {
    return hashes.computeIfAbsent(file, _ -> ContentHash.ofFile(Path.of(file)));
  }

  /** The first line of {@code --version}; empty if the compiler is missing. */
  String version(String compiler) {
    return versions.computeIfAbsent(
        compiler, _ -> Executables.find(compiler).flatMap(Toolchain::version).orElse(""));
  }

  private static Optional<String> version(Path compiler) {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      List<String> command = List.of(compiler.toString(), "--version");
      return ToolRun.run(command, scratch.path().resolve("version.txt"), TIMEOUT_MILLIS)
          .output()
          .lines()
          .findFirst();
    }
  }

  /**
   * Compares this machine with the driver.
   *
   * @throws DiagnosticException for the first difference
   */
  void check(TaskOrder order) {
    order
        .compilers()
        .forEach(
            (compiler, wanted) -> {
              if (!version(compiler).equals(wanted)) {
                throw TaskPlace.differs(
                    "has %s, but the driver has %s"
                        .formatted(shown(compiler, version(compiler)), shown(compiler, wanted)));
              }
            });
    order
        .headers()
        .forEach(
            (file, wanted) -> {
              if (!hash(file).equals(wanted)) {
                throw TaskPlace.differs(
                    (hash(file).isEmpty()
                            ? "lacks the header %s"
                            : "has another %s than the driver")
                        .formatted(file));
              }
            });
  }

  private static String shown(String compiler, String version) {
    return version.isEmpty() ? "no " + compiler : "'" + version + "'";
  }
}
