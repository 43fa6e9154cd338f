package org.farkas.frontend.clang.driver;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.base.ChildProcess;
import org.farkas.base.DiagnosticException;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Asks a compiler with gcc's command line about itself. Each query runs once in a process.
 *
 * @param folder where it runs; a wrapper script may need that of its build
 */
@NullMarked
record CompilerQuery(Path program, Path folder) {
  private static final long TIMEOUT_MILLIS = 30_000;
  private static final int MAX_BYTES = 1 << 20;

  private static final Map<List<String>, Optional<String>> ANSWERS = new ConcurrentHashMap<>();

  private static final Map<String, CompilerFacts> FACTS = new ConcurrentHashMap<>();

  /** Has the compiler {@code $0} fail unless it knows the attribute {@code $1}. */
  private static final String ATTRIBUTE_PROBE =
      "printf '#if !__has_attribute(%s)\\n#error\\n#endif\\n' \"$1\" | \"$0\" -E -x c -";

  static CompilerQuery ofBuiltInClang() {
    return new CompilerQuery(ClangTools.unpacked().clang(), Path.of(""));
  }

  /** The predefined macros without parameters, by name; none if the compiler fails. */
  Map<String, String> macros(List<String> flags) {
    return facts(Language.C, flags).map(CompilerFacts::macros).orElse(Map.of());
  }

  /** Empty if the compiler fails. */
  Optional<CompilerFacts> facts(Language language, List<String> flags) {
    return answer(flags, "-dM", "-E", "-v", "-x", language.label(), "/dev/null")
        .map(output -> FACTS.computeIfAbsent(output, CompilerFacts::of))
        .filter(facts -> !facts.macros().isEmpty());
  }

  /** The triple of its default target. */
  Optional<String> triple() {
    return answer(List.of(), "-dumpmachine").map(String::strip).filter(t -> t.matches("[\\w.-]+"));
  }

  /** Whether it was built for 32-bit x86 too. */
  boolean hasNarrowLibraries() {
    return answer(List.of(), "-print-multi-lib").filter(it -> it.contains("@m32")).isPresent();
  }

  /** Whether its driver takes these flags. Nothing is compiled. */
  boolean accepts(List<String> flags) {
    return answer(flags, "-###", "-c", "-x", "c", "/dev/null").isPresent();
  }

  /** Whether it knows the GNU attribute of a name, which must be an identifier. */
  boolean hasAttribute(String name) {
    List<String> command = List.of("sh", "-c", ATTRIBUTE_PROBE, program.toString(), name);
    return ANSWERS.computeIfAbsent(command, this::output).isPresent();
  }

  private Optional<String> answer(List<String> flags, String... query) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(flags);
    command.addAll(List.of(query));
    return ANSWERS.computeIfAbsent(command, this::output);
  }

  private Optional<String> output(List<String> command) {
    try {
      Path output = Files.createTempFile("farkas-compiler", ".txt");
      try {
        return run(command, output);
      } finally {
        Files.deleteIfExists(output);
      }
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "compiler-not-started",
          "can't run %s: %s".formatted(program, e.getMessage()),
          "check free memory, and free disk space for temporary files");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw DiagnosticException.resources("interrupted", "interrupted while a compiler ran", "");
    }
  }

  private Optional<String> run(List<String> command, Path output)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        ChildProcess.builder(command)
            .directory(Files.isDirectory(folder) ? folder.toAbsolutePath().toFile() : null)
            .redirectOutput(output.toFile())
            .redirectError(Redirect.DISCARD)
            .redirectErrorStream(command.contains("-v"));
    builder.environment().put("LC_ALL", "C");
    if (ChildProcess.run(builder, TIMEOUT_MILLIS).filter(it -> it.exitValue() == 0).isEmpty()) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(output)) {
      return Optional.of(new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1));
    }
  }
}
