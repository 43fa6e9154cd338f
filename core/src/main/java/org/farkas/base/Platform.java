package org.farkas.base;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The platform that Farkas runs on. Its clang and its solvers are built for only one.
 *
 * @param musl whether the C library is musl, as on Alpine
 */
@NullMarked
public record Platform(String system, String processor, boolean musl) {
  public static Platform current() {
    return new Platform(
        System.getProperty("os.name", ""), System.getProperty("os.arch", ""), runsOnMusl());
  }

  /**
   * Checks that Farkas can work here.
   *
   * @throws DiagnosticException if it cannot
   */
  public void requireSupported() {
    if (!system.equals("Linux") || !Set.of("amd64", "x86_64").contains(processor) || musl) {
      throw DiagnosticException.resources(
          "unsupported-platform",
          "%s on %s%s is not supported: Farkas needs Linux on x86-64 with glibc"
              .formatted(system, processor, musl ? " with musl" : ""),
          "");
    }
  }

  private static boolean runsOnMusl() {
    try {
      return Files.readString(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)
          .contains("/ld-musl-");
    } catch (IOException _) {
      return false;
    }
  }
}
