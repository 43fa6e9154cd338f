package org.farkas.app.project.existing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.farkas.base.ToolRun;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the inputs of a call that the compiler translates although their names are not those of C
 * or C++ sources: assembly, C++ modules, other languages, and anything after {@code -x}. The
 * compiler itself tells these from the files that it passes to the linker.
 */
@NullMarked
final class CompiledInputs {
  private static final long TIMEOUT_MILLIS = 60_000;

  /** Objects and archives have a NUL within so many bytes. */
  private static final int SAMPLE_BYTES = 4_096;

  private CompiledInputs() {}

  /**
   * The inputs as the call names them.
   *
   * @param log a scratch file
   */
  static List<String> besideSources(CompilerCall call, Path log) throws IOException {
    if (call.makesNoObject()) {
      return List.of();
    }
    List<String> sources = call.sources();
    List<String> found = new ArrayList<>();
    String language = "none";
    for (List<String> argument : call.arguments()) {
      String word = argument.getFirst();
      if (word.startsWith("-x")) {
        language = String.join("", argument).substring("-x".length());
      } else if (!word.startsWith("-")
          && !sources.contains(word)
          && isText(call.directory().resolve(word))
          && (language.equals("none")
              ? translates(call, word, log)
              : !language.endsWith("header"))) {
        found.add(word);
      }
    }
    return found;
  }

  private static boolean isText(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(SAMPLE_BYTES);
      return IntStream.range(0, start.length).noneMatch(i -> start[i] == 0);
    }
  }

  /**
   * With {@code -###}, gcc and clang run nothing, and print each command after a blank. A command
   * that makes an object names it.
   */
  private static boolean translates(CompilerCall call, String input, Path log) {
    String object = "farkas-probe.o";
    return !FileKind.HEADER.has(Path.of(input))
        && ToolRun.run(
                List.of(call.compiler().toString(), "-###", "-c", input, "-o", object),
                call.directory(),
                Path.of("/dev/null"),
                log,
                TIMEOUT_MILLIS)
            .output()
            .lines()
            .anyMatch(line -> line.startsWith(" ") && line.contains(object));
  }
}
