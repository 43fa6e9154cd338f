package org.farkas.replay.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.source.language.Language;

/** Whether this machine builds and runs programs for 32-bit x86, which most do only on request. */
public final class NarrowTarget {
  private static final String PROBE =
      """
      #include <asm/unistd.h>
      #include <stdlib.h>
      int main(void) { return EXIT_SUCCESS; }
      """;

  private NarrowTarget() {}

  /**
   * Tries a small program, if flags choose that target.
   *
   * @throws DiagnosticException category USER if it can't be built or run
   */
  public static void requireRunnable(List<String> flags, Path scratch) {
    if (ClangFrontEnd.widthFlags(flags).isEmpty()) {
      return;
    }
    try {
      Path work = Files.createTempDirectory(scratch, "narrow");
      Path file = Files.writeString(work.resolve("probe.c"), PROBE);
      Path program = work.resolve("probe");
      Path log = work.resolve("output.txt");
      LinkCommand build =
          new LinkCommand(BuildToolchain.of(Language.C, flags), NativeBuild.targetFlags(flags));
      ToolRun built = build.run(List.of("-m32", file.toString()), program, log);
      if (!built.succeeded()) {
        throw refusal("built", "install the 32-bit C library (Debian: gcc-multilib)");
      }
      if (!ToolRun.runQuietly(program, work, log, NativeBuild.TIMEOUT_MILLIS).succeeded()) {
        throw refusal("run", "use a kernel that runs 32-bit programs");
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  private static DiagnosticException refusal(String what, String advice) {
    return DiagnosticException.user(
        "foreign-target",
        "programs for 32-bit x86 can't be " + what + " on this machine",
        advice
            + ": with -m32 or a cross-compiler's flags, Farkas confirms every test by running such"
            + " a program");
  }
}
