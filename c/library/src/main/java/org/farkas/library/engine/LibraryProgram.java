package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.library.api.SystemStubs;
import org.farkas.library.text.CppStubs;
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
  private final List<LibraryObject> objects;
  private final List<Path> own;
  private final List<String> libraries;
  private final Map<String, Path> wrappers = new HashMap<>();
  private final Map<String, String> replacements;
  private final Set<String> defined = new HashSet<>();
  private List<String> mutated = List.of();

  /**
   * Joins the objects.
   *
   * @param replacements by function of the system, that of the suite
   * @param libraries the flags for the other libraries that it needs
   */
  public LibraryProgram(
      List<LibraryObject> objects,
      Map<String, String> replacements,
      Language language,
      List<String> libraries,
      Path scratch)
      throws IOException {
    this.libraries = List.copyOf(libraries);
    this.cpp = language == Language.CPP;
    this.scratch = scratch;
    this.replacements = new TreeMap<>(replacements);
    this.joined = scratch.resolve("library.o");
    objects.forEach(it -> defined.addAll(it.symbols().defined()));
    this.objects = List.copyOf(objects);
    this.own = objects.stream().map(LibraryObject::object).toList();
    join(own.isEmpty() ? List.of(LibraryObject.plain("", List.of(), scratch)) : own, joined);
    // In C++, a function with another name would not return zero at its end.
    if (defined.contains("main")) {
      change(joined, "--redefine-syms=", Stream.of("main " + Externals.MAIN));
    }
  }

  /** The flags for the other libraries that it needs. */
  public List<String> libraries() {
    return libraries;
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
    // By this handle, exit_handlers.c tells the static objects of the two copies apart.
    Stream<String> handle = Stream.of("__dso_handle").filter(_ -> cpp);
    change(
        copy,
        "--redefine-syms=",
        Stream.concat(symbols.stream(), handle)
            .distinct()
            .map(it -> it + " " + SupportText.MUTATED + it));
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

  /** A test may not reach a function whose stub the program lacks. */
  private List<String> inputs(String mainFile, Predicate<String> hasStub) {
    boolean runsMain = objects.stream().anyMatch(it -> it.symbols().needed().contains("main"));
    List<String> all =
        new ArrayList<>(
            List.of(
                EngineRuntime.object(mainFile, cpp, runsMain, scratch).toString(),
                joined.toString()));
    if (cpp) {
      all.add("-Wl,--allow-multiple-definition"); // a suite includes fixtures, as the thunks do
    }
    List<String> refused = new ArrayList<>();
    Map<String, String> noted = new TreeMap<>();
    replacements.forEach(
        (symbol, stub) -> {
          if (stub.equals(Externals.UNEXPECTED)
              || (SystemStubs.isStub(stub) && !hasStub.test(stub))) {
            // The run-time has its own wrapper for some functions that a committed suite replaces.
            if (!EngineRuntime.INTERCEPTED.contains(symbol)) {
              refused.add(symbol);
            }
          } else if (mainFile.equals("engine")
              && SystemStubs.isStub(stub)
              && !SystemStubs.opensFiles(stub)) {
            noted.put(symbol, stub);
          } else if (!(cpp && SystemStubs.isStub(stub))) { // a C++ suite has its own wrappers
            all.add("-Wl,--defsym=__wrap_%s=%s".formatted(symbol, stub));
          }
        });
    if (!refused.isEmpty() || !noted.isEmpty()) {
      all.add(wrappers(refused, noted).toString());
    }
    return all;
  }

  /**
   * An object with functions that stand for some of the system. A refused one tells the search or
   * the meter its name. A noted one tells the search that it runs, and passes its arguments, which
   * are all integers or pointers, to its stub.
   */
  private synchronized Path wrappers(List<String> refused, Map<String, String> noted) {
    StringBuilder code =
        new StringBuilder("long farkas_refuse(const char *);\nextern int farkas_used_stub;\n");
    refused.forEach(
        it ->
            code.append(
                "long __wrap_%1$s(void) { return farkas_refuse(\"%1$s\"); }\n".formatted(it)));
    noted.forEach(
        (symbol, stub) ->
            code.append(
                """
                long %2$s(long, long, long, long, long, long);
                long __wrap_%1$s(long a, long b, long c, long d, long e, long f) {
                  return farkas_used_stub = 1, %2$s(a, b, c, d, e, f);
                }
                """
                    .formatted(symbol, stub)));
    String text = code.toString();
    return wrappers.computeIfAbsent(
        text,
        _ -> {
          try {
            return LibraryObject.plain(
                text, List.of(), Files.createTempDirectory(scratch, "refusals"));
          } catch (IOException e) {
            throw NativeBuild.scratchFailure(scratch, e);
          }
        });
  }

  /**
   * What a suite is linked with so that it prints its slots. An older suite may lack some stubs.
   */
  public List<String> meter(Predicate<String> hasStub) {
    return inputs("meter", hasStub);
  }

  /** The same library without one of its objects, for a suite that has that code itself. */
  public LibraryProgram without(LibraryObject part, Path folder) throws IOException {
    List<LibraryObject> others = objects.stream().filter(it -> !it.equals(part)).toList();
    return new LibraryProgram(
        others, replacements, cpp ? Language.CPP : Language.C, libraries, folder);
  }

  /** Links the search of a C library. */
  public Path engine(SupportText support, List<String> flags, BuildToolchain toolchain)
      throws IOException {
    LibraryObject calls =
        LibraryObject.compile(
            Files.writeString(scratch.resolve("thunks.c"), support.thunks()),
            flags,
            scratch.resolve("thunks.o"));
    return engine(List.of(calls.object()), support::defines, toolchain);
  }

  /** Links the search of a C++ library, which has its thunks. */
  public Path engine(CppStubs stubs, BuildToolchain toolchain) throws IOException {
    List<Path> objects = new ArrayList<>();
    if (!stubs.bySymbol().isEmpty()) {
      Path file = Files.writeString(scratch.resolve("stubs.c"), stubs.forSearch());
      objects.add(LibraryObject.compile(file, List.of(), scratch.resolve("stubs.o")).object());
    }
    return engine(objects, stubs.bySymbol()::containsValue, toolchain);
  }

  private Path engine(List<Path> generated, Predicate<String> hasStub, BuildToolchain toolchain) {
    List<String> inputs = inputs("engine", hasStub);
    // In C++, the initialiser of the stubs runs between those of the two copies.
    inputs.addAll(cpp ? inputs.size() : 0, generated.stream().map(Path::toString).toList());
    inputs.addAll(mutated);
    // The search restores the data of shared libraries, which includes the links between them.
    inputs.add("-Wl,-z,now");
    return link(inputs, scratch.resolve("program"), toolchain);
  }

  /**
   * Those of some symbols that the libraries of the system lack.
   *
   * @param flags for further libraries
   */
  public static Set<String> undefined(
      Set<String> symbols, BuildToolchain toolchain, boolean cpp, List<String> flags, Path scratch)
      throws IOException {
    Set<String> missing = new TreeSet<>(symbols);
    // The probe cannot refer to the thread-local variables of std::call_once.
    missing.removeIf(it -> Externals.isAllocator(it) || it.contains("__once_call"));
    if (!missing.isEmpty()) {
      String text =
          missing.stream()
              .map("__asm__(\".data; .quad %s; .text\");\n"::formatted)
              .collect(Collectors.joining("", "", "int main(void) { return 0; }\n"));
      List<String> inputs =
          List.of(LibraryObject.plain(text, List.of(), scratch).toString(), "-Wl,--no-demangle");
      missing.retainAll(
          NativeBuild.undefined(
              linked(inputs, flags, scratch.resolve("probe"), toolchain, cpp).output()));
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
    require(linked(inputs, libraries, program, toolchain, cpp), "it does not link");
    return program;
  }

  private static ToolRun linked(
      List<String> inputs,
      List<String> libraries,
      Path program,
      BuildToolchain toolchain,
      boolean cpp) {
    Path scratch = program.resolveSibling("");
    return new SuiteCompiler(
            _ -> List.of(),
            Optional.of(toolchain),
            new SuiteBuild("", false, List.of(), List.of(), List.of()),
            cpp ? SuiteCompiler.Variant.FRAMEWORK : SuiteCompiler.Variant.PLAIN,
            scratch,
            scratch)
        .link(
            inputs,
            Stream.concat(libraries.stream(), cpp ? Stream.of("-lstdc++", "-ldl") : Stream.empty())
                .toList(),
            program);
  }
}
