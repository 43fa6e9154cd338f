package field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A delivered C or C++ suite, which is built by the delivered Makefile. */
@NullMarked
record Suite(Path file) {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final List<String> CLANG = List.of("CC=clang-19", "CXX=clang++-19");

  boolean passes() throws IOException {
    return passingProgram("plain", List.of(), Map.of()).isPresent();
  }

  boolean passesUnderSanitizers() throws IOException {
    String flags = "CFLAGS=-fsanitize=address,undefined -fno-sanitize-recover=all";
    return passingProgram("sanitized", List.of(flags), Map.of()).isPresent();
  }

  /** Counters are kept in the profile's file, so that a test may end its process in any way. */
  Optional<LlvmCoverage> coverage() throws IOException {
    List<String> flags = new ArrayList<>(LlvmCoverage.FLAGS);
    flags.addAll(List.of("-w", "-mllvm", "-runtime-counter-relocation"));
    Optional<Path> program =
        passingProgram("coverage", clang(flags), Map.of("LLVM_PROFILE_FILE", "%p%c.profraw"));
    return program.isPresent() ? Optional.of(LlvmCoverage.of(program.get())) : Optional.empty();
  }

  /** Returns how many of the mutants fail the suite; nothing if the original fails it too. */
  Optional<Integer> kills(MutantSchema schema, List<Mutant> mutants) throws IOException {
    List<String> settings = clang(schema.compileFlags());
    settings.add("LDFLAGS=" + quoted(schema.switchObject().toString()));
    Map<String, String> original = Map.of(MutantSchema.VARIABLE, "0");
    Optional<Path> program = passingProgram("mutants", settings, original);
    if (program.isEmpty()) {
      return Optional.empty();
    }
    double seconds = run(program.get(), LIMIT, original).seconds();
    Duration limit = Duration.ofMillis((long) (1500 + 5000 * seconds));
    int killed = 0;
    for (Mutant mutant : mutants) {
      String number = Integer.toString(schema.mutants().indexOf(mutant) + 1);
      killed += run(program.get(), limit, Map.of(MutantSchema.VARIABLE, number)).passed() ? 0 : 1;
    }
    return Optional.of(killed);
  }

  private static List<String> clang(List<String> flags) {
    List<String> settings = new ArrayList<>(CLANG);
    settings.add(flags.stream().map(Suite::quoted).collect(Collectors.joining(" ", "CFLAGS=", "")));
    return settings;
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''").replace("$", "$$") + "'";
  }

  /** Builds in a copy beside the delivered folder, from which its relative paths still hold. */
  private Optional<Path> passingProgram(
      String purpose, List<String> settings, Map<String, String> variables) throws IOException {
    Path delivered = file.resolveSibling("");
    String name = file.getFileName().toString().replaceFirst("\\.\\w+$", "");
    Path folder = Files.createTempDirectory(delivered.resolveSibling(""), purpose + "-" + name);
    Command.run(folder, LIMIT, List.of("cp", "-R", delivered + "/.", ".")).require("cp");
    List<String> make = new ArrayList<>(List.of("make", "CLANG=clang-19", name));
    make.addAll(settings);
    Command built = Command.run(folder, LIMIT, make);
    Command last = built.passed() ? run(folder.resolve(name), LIMIT, variables) : built;
    Files.writeString(folder.resolve("log.txt"), last.output());
    return Optional.of(folder.resolve(name)).filter(_ -> last.passed());
  }

  private static Command run(Path program, Duration limit, Map<String, String> variables)
      throws IOException {
    Path folder = program.resolveSibling("");
    List<String> words = Command.contained(folder, List.of(), List.of(program.toString()));
    return Command.run(folder, limit, variables, words);
  }
}
