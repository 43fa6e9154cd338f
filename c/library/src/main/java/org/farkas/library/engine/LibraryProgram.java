package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.library.text.SupportText;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The objects of a library as one, whose calls of the system lead to checks and stubs. */
@NullMarked
public final class LibraryProgram {
  /** The code of a failure that costs only the library's suite. */
  public static final String NOT_BUILT = "library-not-built";

  /** Joins the sections of C++ functions, and gives {@code language_cpp.c} its variables. */
  private static final String SECTIONS =
      """
      SECTIONS {
        farkas_named : { *(.data._Z* .bss._Z*) }
        .text : { *(.text .text.*) }
        .gcc_except_table : { *(.gcc_except_table .gcc_except_table.*) }
      }
      """;

  private final Path scratch;
  private final Path joined;
  private final boolean cpp;
  private final List<Path> own;
  private final Map<String, String> replacements;
  private final Set<String> defined = new HashSet<>();
  private List<String> mutated = List.of();

  /**
   * Joins the objects.
   *
   * @param replacements by function of the system, that of the suite
   */
  public LibraryProgram(
      List<LibraryObject> objects,
      Map<String, String> replacements,
      Language language,
      Path scratch)
      throws IOException {
    this.cpp = language == Language.CPP;
    this.scratch = scratch;
    this.replacements = new TreeMap<>(replacements);
    this.joined = scratch.resolve("library.o");
    objects.forEach(it -> defined.addAll(it.symbols().defined()));
    this.own = objects.stream().map(LibraryObject::object).toList();
    join(own, joined);
  }

  private void change(Path object, String option, Stream<String> lines) throws IOException {
    Path list = Files.write(scratch.resolve("symbols.txt"), lines.sorted().toList());
    require(
        ToolRun.run(
            List.of(ClangTools.unpacked().objcopy().toString(), option + list, object.toString()),
            scratch.resolve("join.log"),
            NativeBuild.TIMEOUT_MILLIS),
        "its symbols cannot be changed");
  }

  private void join(List<Path> objects, Path into) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(ClangTools.unpacked().linker().toString(), "-r", "-o", into.toString()));
    if (cpp) {
      Path script = Files.writeString(scratch.resolve("sections.ld"), SECTIONS);
      command.addAll(List.of("--force-group-allocation", "-T", script.toString()));
    }
    Stream.concat(EngineRuntime.INTERCEPTED.stream(), this.replacements.keySet().stream())
        .filter(it -> !defined.contains(it))
        .forEach(it -> command.add("--wrap=" + it));
    objects.forEach(it -> command.add(it.toString()));
    require(
        ToolRun.run(command, scratch.resolve("join.log"), NativeBuild.TIMEOUT_MILLIS),
        "its files cannot be linked together");
  }

  /**
   * Adds a second copy of the library to the search. Its symbols get a prefix.
   *
   * @param objects by the library's own object that each replaces. The first that has an inline
   *     function gives it to all.
   */
  public void addMutants(SequencedMap<Path, Path> objects) throws IOException {
    Stream<Path> others = own.stream().filter(it -> !objects.containsKey(it));
    addCopy(Stream.concat(objects.values().stream(), others).toList(), defined);
  }

  /** Adds another version of the library as the second copy. */
  public void addVersion(LibraryProgram other) throws IOException {
    addCopy(other.own, other.defined);
  }

  private void addCopy(List<Path> objects, Set<String> symbols) throws IOException {
    Path copy = scratch.resolve("mutated.o");
    join(objects, copy);
    change(
        copy, "--redefine-syms=", symbols.stream().map(it -> it + " " + SupportText.MUTATED + it));
    mutated = List.of(copy.toString());
  }

  /** Throws the failure of a tool. */
  public static void require(ToolRun run, String problem) {
    if (!run.succeeded()) {
      Set<String> missing = NativeBuild.undefined(run.output());
      throw failure(
          problem
              + ": "
              + (missing.isEmpty()
                  ? NativeBuild.firstErrors(run.output())
                      .lines()
                      .findFirst()
                      .orElse("exit code " + run.exitCode())
                  : "nothing defines "
                      + missing.stream().limit(3).collect(Collectors.joining(", "))));
    }
  }

  public static DiagnosticException failure(String message) {
    return DiagnosticException.user(NOT_BUILT, message, "");
  }

  private List<String> inputs(String mainFile, UnaryOperator<String> target) {
    List<String> all =
        new ArrayList<>(
            List.of(EngineRuntime.object(mainFile, cpp, scratch).toString(), joined.toString()));
    if (cpp) {
      all.add("-Wl,--allow-multiple-definition"); // a suite includes fixtures, as the thunks do
    }
    replacements.forEach(
        (symbol, replacement) ->
            all.add("-Wl,--defsym=__wrap_%s=%s".formatted(symbol, target.apply(replacement))));
    return all;
  }

  /**
   * What a suite is linked with so that it prints its slots. An older suite may lack some stubs.
   */
  public List<String> meter(Predicate<String> hasStub) {
    return inputs(
        "meter",
        it -> {
          if (it.equals(Externals.UNEXPECTED)) {
            return "farkas_report_unexpected";
          }
          return hasStub.test(it) || !it.startsWith("farkas_system_") ? it : "__wrap_abort";
        });
  }

  /** The functions whose calls end a test, in alphabetical order. */
  public List<String> forbiddenFunctions() {
    return replacements.keySet().stream()
        .filter(it -> Externals.UNEXPECTED.equals(replacements.get(it)))
        .toList();
  }

  /** Links the search. Empty if an inline function of the headers would leave the library. */
  public Optional<Path> engine(String thunks, List<String> flags, BuildToolchain toolchain)
      throws IOException {
    LibraryObject calls =
        LibraryObject.compile(
            Files.writeString(scratch.resolve("thunks.c"), thunks),
            flags,
            scratch.resolve("thunks.o"));
    if (!calls.symbols().needed().stream()
        .allMatch(it -> defined.contains(it) || Externals.isHarmless(it))) {
      return Optional.empty();
    }
    return Optional.of(engine(List.of(calls.object()), toolchain));
  }

  /** The same with the objects of thunks, unless the library has them. */
  public Path engine(List<Path> thunks, BuildToolchain toolchain) {
    List<String> inputs = inputs("engine", it -> it);
    inputs.addAll(mutated);
    inputs.addAll(0, thunks.stream().map(Path::toString).toList());
    return link(inputs, scratch.resolve("program"), toolchain);
  }

  /** Those of some symbols that the libraries of the system lack. */
  public Set<String> undefined(Set<String> symbols, List<String> flags, BuildToolchain toolchain)
      throws IOException {
    Set<String> missing = new TreeSet<>(symbols);
    missing.removeIf(Externals::isAllocator);
    if (!missing.isEmpty()) {
      String text =
          missing.stream()
              .map("__asm__(\".data; .quad %s; .text\");\n"::formatted)
              .collect(Collectors.joining("", "", "int main(void) { return 0; }\n"));
      List<String> inputs = new ArrayList<>(flags);
      inputs.addAll(
          List.of(LibraryObject.plain(text, List.of(), scratch).toString(), "-Wl,--no-demangle"));
      missing.retainAll(
          NativeBuild.undefined(linked(inputs, scratch.resolve("probe"), toolchain).output()));
    }
    return missing;
  }

  /** Links a program that enters the sandbox. It lies beside its first object. */
  public Path link(Path first, List<String> others, BuildToolchain toolchain) {
    List<String> inputs = new ArrayList<>(others);
    // Of two copies of an inline function, only the library's has marks and lines.
    inputs.add(cpp ? inputs.size() : 0, first.toString());
    return link(inputs, first.resolveSibling("program"), toolchain);
  }

  private Path link(List<String> inputs, Path program, BuildToolchain toolchain) {
    require(linked(inputs, program, toolchain), "it does not link");
    return program;
  }

  private ToolRun linked(List<String> inputs, Path program, BuildToolchain toolchain) {
    return new SuiteCompiler(
            _ -> List.of(),
            Optional.of(toolchain),
            new SuiteBuild("", false, List.of(), List.of(), List.of()),
            cpp ? SuiteCompiler.Variant.FRAMEWORK : SuiteCompiler.Variant.PLAIN,
            scratch,
            scratch)
        .link(inputs, cpp ? List.of("-lstdc++", "-ldl") : List.of(), program);
  }
}
