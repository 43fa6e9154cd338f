package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ToolRun;
import org.farkas.emit.cpp.CppProgram;
import org.farkas.emit.request.CompilerMessage;
import org.farkas.emit.request.EmittedFile;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.run.SymbolTable;
import org.farkas.replay.trial.SuiteCompiler.Compiled;
import org.farkas.replay.trial.SuiteCompiler.Variant;
import org.jspecify.annotations.NullMarked;

/**
 * Tries a C++ test program in the container. It must pass, and its own lines must compile without
 * warnings under {@code -Wall -Wextra}.
 *
 * @param folder where the program will stand: includes are relative to it
 * @param build without the libraries, which depend on the program
 */
@NullMarked
public record CppTrial(BuildToolchain toolchain, Path folder, SuiteBuild build, Builds builds) {
  /** Lets a program link although it names functions of other files, which no test calls. */
  public static final List<String> WITHOUT_OTHER_FILES =
      List.of("-no-pie", "-Wl,--unresolved-symbols=ignore-all");

  /** Such a program takes seconds to compile. */
  private static final int LARGE_PROGRAM_CHARS = 30_000;

  private static final Pattern OWN_WARNING = Pattern.compile("(?m)^<stdin>:\\d+:\\d+: warning: ");

  /**
   * What a trial says.
   *
   * @param failed the tests that did not pass, by their numbers from 1, with what they said
   * @param problem what else is wrong
   * @param warnings about the program's own lines, as options that a pragma can switch off
   * @param incomplete whether it links only {@link #WITHOUT_OTHER_FILES}
   */
  public record Result(
      SortedMap<Integer, String> failed,
      Optional<TrialFailure> problem,
      SortedSet<String> warnings,
      boolean incomplete) {
    public boolean passed() {
      return failed.isEmpty() && problem.isEmpty();
    }
  }

  /**
   * The builds for one source file. They are remembered, because a suite is often tried again
   * unchanged: after a search for better tests, and before it is run on mutants.
   */
  public static final class Builds {
    private final Path scratch;
    private final Map<String, Built> known = new ConcurrentHashMap<>();
    private final Map<String, Compiled> compiled = new ConcurrentHashMap<>();

    private final Map<String, SortedSet<String>> hidden = new ConcurrentHashMap<>();

    private final Map<String, VariedTrial> varied = new ConcurrentHashMap<>();

    /** The symbols that the objects of its programs take from other objects and libraries. */
    private final Set<String> undefined = ConcurrentHashMap.newKeySet();

    public Builds(Path scratch) {
      this.scratch = scratch;
    }
  }

  public Path clang() {
    return toolchain.clang();
  }

  /** Why a compiler rejects the unchanged source or a linked file, if it does. */
  public Optional<String> refusal(String compiler, Path source) {
    List<String> command = command(compiler);
    command.addAll(List.of("-w", "-fsyntax-only", source.toString()));
    try {
      ToolRun checked = SuiteCompiler.run(command, folder, builds.scratch);
      return Stream.concat(
              Stream.of(checked),
              compilerOf(compiler, Variant.PLAIN).others().stream().map(Compiled::run))
          .filter(each -> !each.succeeded())
          .findFirst()
          .map(each -> TrialSource.reason(each.output()));
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(builds.scratch, e);
    }
  }

  /**
   * The names that macros hide from the tests of a file.
   *
   * @param ofSource the macros that the user's files define
   */
  public SortedSet<String> hiddenNames(EmittedFile file, Set<String> ofSource) {
    List<String> command = command(clang().toString());
    return builds.hidden.computeIfAbsent(
        new ContentHash().add(folder.toString()).add(command).add(file.content()).toString(),
        _ -> HiddenNames.in(file, command, ofSource::contains, folder, builds.scratch));
  }

  /** The names of the C library that a source uses without including their headers. */
  public SortedSet<String> libraryNames(Path source, EmittedFile suite) {
    return HiddenNames.ofLibrary(
        source, suite, command(clang().toString()), folder, builds.scratch);
  }

  private List<String> command(String compiler) {
    return compilerOf(compiler, Variant.PLAIN).command();
  }

  private SuiteCompiler compilerOf(String compiler, Variant variant) {
    return new SuiteCompiler(toolchain, compiler, build, variant, folder, builds.scratch);
  }

  /**
   * Prepares the varied trials of its suite. They know the calls of the programs tried so far.
   *
   * @param sample gives a plain program with any of the tests
   */
  public VariedTrial varied(String compiler, Supplier<CppProgram> sample) {
    VariedTrial varied =
        builds.varied.computeIfAbsent(
            List.of(compiler, folder, build).toString(),
            _ ->
                new VariedTrial(
                    compilerOf(compiler, Variant.PLAIN),
                    sample.get().file().content(),
                    List.of(),
                    1));
    varied.noteCalls(builds.undefined);
    return varied;
  }

  /** Builds and runs a program. */
  public Result of(String compiler, CppProgram tests) {
    Built built =
        run(compiler, tests, tests.libraries().isEmpty() ? Variant.PLAIN : Variant.FRAMEWORK);
    if (!built.ran()) {
      return refused(compiler, built.last().output());
    }
    SuiteTrial.Result ran = SuiteTrial.of(compiler, built.last());
    return new Result(ran.failedTests(), ran.problem(), new TreeSet<>(), built.incomplete());
  }

  /** The run of a program, or the step of its build that has failed. */
  private record Built(ToolRun last, boolean ran, boolean incomplete) {}

  private Built run(String compiler, CppProgram tests, Variant variant) {
    String command = List.of(compiler, folder, build, variant).toString();
    String exact = new ContentHash().add(command).add(tests.file().content()).toString();
    // A program that builds without warnings stays the same if more warnings are switched off.
    String quiet = new ContentHash().add(command).add(tests.withAllWarnings()) + "+";
    Built built = builds.known.getOrDefault(exact, builds.known.get(quiet));
    if (built == null) {
      built = built(compilerOf(compiler, variant), tests, quiet);
      builds.known.put(built.ran() ? quiet : exact, built);
    }
    return built;
  }

  /** The object of a large program that has only gained a pragma for each of its warnings. */
  private Optional<String> silenced(String quiet, CppProgram tests) {
    Compiled before = builds.compiled.get(quiet);
    if (before == null || tests.file().content().length() < LARGE_PROGRAM_CHARS) {
      return Optional.empty();
    }

    Set<String> warnings = refused("", before.run().output()).warnings();
    return !warnings.isEmpty() && tests.quiet().containsAll(warnings)
        ? Optional.of(before.object())
        : Optional.empty();
  }

  /**
   * Builds and runs a program.
   *
   * @param quiet identifies it without the pragmas that switch warnings off
   */
  private Built built(SuiteCompiler compiler, CppProgram tests, String quiet) {
    try {
      Files.createDirectories(folder);
      List<Compiled> linked = compiler.others();
      for (Compiled each : linked) {
        if (!each.run().succeeded()) {
          return new Built(each.run(), false, false);
        }
      }
      String object = silenced(quiet, tests).orElse(null);
      if (object == null) {
        Compiled own = compiler.compile(tests.file().content(), List.of());
        if (own.run().succeeded()) {
          builds.compiled.put(quiet, own);
        }
        if (!own.run().succeeded() || OWN_WARNING.matcher(own.run().output()).find()) {
          return new Built(own.run(), false, false);
        }
        object = own.object();
      }
      List<String> objects = new ArrayList<>(List.of(object));
      linked.forEach(each -> objects.add(each.object()));
      for (String each : objects) {
        builds.undefined.addAll(SymbolTable.linkageOf(Path.of(each)).needed());
      }
      List<String> libraries = new ArrayList<>(tests.libraries());
      libraries.add(RefusedCall.REPORTING);
      Path program = Files.createTempDirectory(builds.scratch, "trial").resolve("program");
      Path log = program.resolveSibling("output.txt");
      ToolRun built = compiler.link(objects, libraries, program);
      boolean incomplete = !built.succeeded() && !NativeBuild.undefined(built.output()).isEmpty();
      if (incomplete) {
        libraries.addAll(WITHOUT_OTHER_FILES);
        built = compiler.link(objects, libraries, program);
      }
      if (!built.succeeded()) {
        return new Built(built, false, false);
      }
      return new Built(
          ToolRun.runQuietly(program, folder, log, NativeBuild.TIMEOUT_MILLIS), true, incomplete);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(builds.scratch, e);
    }
  }

  private static Result refused(String compiler, String output) {
    SortedSet<String> warnings =
        CompilerMessage.of(output).stream()
            .filter(message -> message.place().startsWith("<stdin>:"))
            .flatMap(message -> message.option().stream())
            .map(option -> option.replaceFirst("=\\d*$", ""))
            .filter(option -> option.matches("-W[\\w+-]+"))
            .collect(Collectors.toCollection(TreeSet::new));
    return new Result(
        new TreeMap<>(), Optional.of(TrialFailure.ofBuild(compiler, output)), warnings, false);
  }
}
