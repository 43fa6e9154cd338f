package org.farkas.benchmarks.field;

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

/** A C or C++ suite, which the Makefile beside it builds. Its builds may run in parallel. */
@NullMarked
public record Suite(Path file) {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** A library suite compiles all files of its library. */
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);

  private static final List<String> CLANG = List.of("CC=clang-19", "CXX=clang++-19");

  /** Counters are kept in the profile's file, so that a test may end its process in any way. */
  public static final Map<String, String> PROFILE = Map.of("LLVM_PROFILE_FILE", "%p%c.profraw");

  private static final Map<String, String> ORIGINAL = Map.of(MutatedFiles.VARIABLE, "0");

  /** A program, with the outcome of its run, or that of its build if the build failed. */
  private record Trial(Path program, Command outcome) {
    Optional<Path> ifPassed() {
      return outcome.passed() ? Optional.of(program) : Optional.empty();
    }
  }

  /** Returns the Makefile's target for this suite. */
  public String programName() {
    return file.getFileName().toString().replaceFirst("\\.\\w+$", "");
  }

  public boolean passes() throws IOException {
    return buildAndRun("plain", List.of(), Map.of()).outcome().passed();
  }

  /**
   * Runs under gcc's ASan and UBSan, and returns the first failure.
   *
   * @param thorough whether also under clang's, and at -O2
   */
  Command underSanitizers(boolean thorough) throws IOException {
    List<String> flags =
        List.of("-g1", "-fsanitize=address,undefined", "-fno-sanitize-recover=all");
    Map<String, String> variables = Map.of("UBSAN_OPTIONS", "print_stacktrace=1");
    Command last =
        buildAndRun("sanitized", List.of("CFLAGS=" + String.join(" ", flags)), variables).outcome();
    if (thorough && last.passed()) {
      last = buildAndRun("clang-sanitized", clang(flags), variables).outcome();
    }
    return thorough && last.passed()
        ? buildAndRun("optimised", List.of("CFLAGS=-O2"), Map.of()).outcome()
        : last;
  }

  /** Returns the arguments of make for a program that runs with {@link #PROFILE}. */
  public static List<String> coverageSettings() {
    List<String> flags = new ArrayList<>(LlvmCoverage.FLAGS);
    flags.addAll(List.of("-w", "-mllvm", "-runtime-counter-relocation"));
    return clang(flags);
  }

  Optional<LlvmCoverage> coverage() throws IOException {
    Optional<Path> program = buildAndRun("coverage", coverageSettings(), PROFILE).ifPassed();
    return program.isPresent() ? Optional.of(LlvmCoverage.of(program.get())) : Optional.empty();
  }

  /** Returns the program that holds the mutants; nothing if it fails without a mutant. */
  public Optional<Path> programWith(MutantSchema schema) throws IOException {
    return buildAndRun("mutants", settingsFor(schema.copies), ORIGINAL).ifPassed();
  }

  /** Returns the arguments of make for programs that hold mutants. */
  static List<String> settingsFor(MutatedFiles copies) throws IOException {
    List<String> settings = clang(copies.compileFlags());
    settings.add("LDFLAGS=" + quoted(copies.switchObject().toString()));
    return settings;
  }

  /** Returns the mutants with which a program of {@link #programWith} still passes. */
  public static List<Mutant> survivors(Path program, MutantSchema schema, List<Mutant> mutants)
      throws IOException {
    List<Integer> numbers = mutants.stream().map(it -> schema.mutants().indexOf(it) + 1).toList();
    return survivors(program, numbers).stream().map(it -> schema.mutants().get(it - 1)).toList();
  }

  /** The same by the numbers of the mutants. A program that fails without a mutant kills none. */
  static List<Integer> survivors(Path program, List<Integer> numbers) throws IOException {
    Command original = run(program, LIMIT, ORIGINAL);
    Duration limit = Duration.ofMillis((long) (1500 + 5000 * original.seconds()));
    List<Integer> survivors = new ArrayList<>();
    for (int number : numbers) {
      if (!original.passed()
          || run(program, limit, Map.of(MutatedFiles.VARIABLE, "" + number)).passed()) {
        survivors.add(number);
      }
    }
    return survivors;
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
  private Trial buildAndRun(String purpose, List<String> settings, Map<String, String> variables)
      throws IOException {
    Path delivered = file.resolveSibling("");
    String name = programName();
    Path folder = Files.createTempDirectory(delivered.resolveSibling(""), purpose + "-" + name);
    Command.run(folder, LIMIT, List.of("cp", "-R", delivered + "/.", ".")).require("cp");
    List<String> make = new ArrayList<>(List.of("make", "CLANG=clang-19", name));
    make.addAll(settings);
    Command built = Command.run(folder, BUILD_LIMIT, make);
    Command last = built.passed() ? run(folder.resolve(name), LIMIT, variables) : built;
    Files.writeString(folder.resolve("log.txt"), last.output());
    return new Trial(folder.resolve(name), last);
  }

  /** Runs a program in the sandbox, in its own folder. */
  public static Command run(Path program, Duration limit, Map<String, String> variables)
      throws IOException {
    Path folder = program.resolveSibling("");
    List<String> words = Command.contained(folder, List.of(), List.of(program.toString()));
    return Command.run(folder, limit, variables, words);
  }
}
