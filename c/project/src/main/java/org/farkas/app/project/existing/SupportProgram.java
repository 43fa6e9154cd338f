package org.farkas.app.project.existing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/** Compiles the C code that Farkas adds to a project's build. */
@NullMarked
public final class SupportProgram {
  private static final long TIMEOUT_MILLIS = 120_000;

  private SupportProgram() {}

  /** Writes a resource of a class into a folder, and builds the program of its name there. */
  public static Path build(Class<?> owner, String name, List<String> flags, Path folder)
      throws IOException {
    Files.writeString(folder.resolve(name + ".c"), Resources.text(owner, name + ".c"));
    return compile(folder, name + ".c", flags, name);
  }

  /** A macro for a string, with every byte escaped. */
  static String define(String name, Object value) {
    String bytes =
        HexFormat.of()
            .withPrefix("\\x")
            .formatHex(value.toString().getBytes(StandardCharsets.UTF_8));
    return "-D%s=\"%s\"".formatted(name, bytes);
  }

  static Path compile(Path folder, String source, List<String> flags, String output) {
    List<String> command = new ArrayList<>(List.of(ClangTools.unpacked().clang().toString()));
    command.addAll(flags);
    command.addAll(List.of("-O1", "-w", source, "-o", output));
    ToolRun run =
        ToolRun.run(command, folder, Path.of("/dev/null"), folder.resolve("log"), TIMEOUT_MILLIS);
    if (!run.succeeded()) {
      throw DiagnosticException.resources(
          "tool-not-started",
          "can't build the compiler wrapper: " + run.output().lines().findFirst().orElse(""),
          "run 'farkas doctor'");
    }
    return folder.resolve(output);
  }
}
