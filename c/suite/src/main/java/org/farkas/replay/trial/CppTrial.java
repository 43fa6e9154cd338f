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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ToolRun;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.request.CompilerMessage;
import org.farkas.emit.request.EmittedFile;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.replay.build.LinkCommand;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Tries a C++ test program in the container. It must pass, and its own lines must compile without
 * warnings under {@code -Wall -Wextra}.
 *
 * @param folder where the program will stand: includes are relative to it
 * @param flags as seen from that folder
 * @param others the files that the program is linked with
 */
@NullMarked
public record CppTrial(
    BuildToolchain toolchain, Path folder, List<String> flags, List<Other> others, Builds builds) {
  /** Lets a program link although it names functions of other files, which no test calls. */
  public static final List<String> WITHOUT_OTHER_FILES =
      List.of("-no-pie", "-Wl,--unresolved-symbols=ignore-all");

  /** What a program for GoogleTest is linked with. */
  public static final List<String> GOOGLE_TEST = List.of("-lgtest_main", "-lgtest", "-pthread");

  /** UBSan's checks call handlers of recorder.cpp, so no run-time library is needed. */
  private static final List<String> RECORDER_FLAGS =
      List.of(
          "-w",
          "-D_GLIBCXX_ASSERTIONS",
          "-ftrivial-auto-var-init=pattern",
          "-fsanitize-minimal-runtime",
          "-fsanitize=null,alignment,array-bounds,shift,bool,enum,signed-integer-overflow,"
              + "integer-divide-by-zero,pointer-overflow,nonnull-attribute,vla-bound,builtin");

  private static final List<String> RECORDER_LINK_FLAGS =
      Stream.of(
              ("malloc calloc realloc strdup _Znwm _Znam _Znwj _Znaj time clock clock_gettime"
                      + " gettimeofday _ZNSt6chrono3_V212system_clock3nowEv"
                      + " _ZNSt6chrono3_V212steady_clock3nowEv")
                  .split(" ", -1))
          .map(name -> "-Wl,--wrap=" + name)
          .toList();

  /** Such a program takes seconds to compile. */
  private static final int LARGE_PROGRAM_CHARS = 30_000;

  private static final Pattern OWN_WARNING = Pattern.compile("(?m)^<stdin>:\\d+:\\d+: warning: ");

  private static final Pattern SILENCING =
      Pattern.compile("(?m)^\\n?#pragma GCC diagnostic ignored .*\\n");

  /** The last such line ends the part of a program that its tests do not change. */
  private static final Pattern INCLUSION = Pattern.compile("(?m)^#(include|pragma pop_macro).*\\n");

  /** A linked C++ or C file with all its flags, as seen from the program's folder. */
  public record Other(String source, List<String> flags) {
    /** What a compiler for C++ needs to read it. */
    public List<String> arguments() {
      List<String> arguments = new ArrayList<>(flags);
      if (Language.of(Path.of(source)) == Language.C) {
        arguments.addAll(List.of("-x", "c"));
      }
      arguments.add(source);
      return arguments;
    }
  }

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
    private final Map<List<String>, Compiled> objects = new ConcurrentHashMap<>();
    private final Map<String, Optional<Path>> precompiled = new ConcurrentHashMap<>();
    private final Map<String, SortedSet<String>> hidden = new ConcurrentHashMap<>();

    public Builds(Path scratch) {
      this.scratch = scratch;
    }
  }

  /** The libraries of a program for GoogleTest, with gMock if it has mocks. */
  public static List<String> googleTest(EmittedFile program) {
    return CppSuite.hasMocks(program)
        ? Stream.concat(Stream.of("-lgmock"), GOOGLE_TEST.stream()).toList()
        : GOOGLE_TEST;
  }

  public Path clang() {
    return toolchain.clang();
  }

  /** Why a compiler rejects the unchanged source or a linked file, if it does. */
  public Optional<String> refusal(String compiler, Path source) {
    List<String> command = command(compiler);
    command.addAll(List.of("-w", "-fsyntax-only", source.toString()));
    try {
      Path log = Files.createTempFile(builds.scratch, "output", ".txt");
      ToolRun checked =
          ToolRun.run(command, folder, Path.of("/dev/null"), log, NativeBuild.TIMEOUT_MILLIS);
      return Stream.concat(
              Stream.of(checked), otherObjects(compiler, List.of()).stream().map(Compiled::run))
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
    List<String> command = toolchain.command(compiler, List.of("-Wall", "-Wextra"));
    command.addAll(flags);
    if (compiler.equals(clang().toString())) {
      command.add("-ferror-limit=0");
    }
    command.addAll(List.of("-x", "c++"));
    return command;
  }

  /** Builds and runs a program, which is for GoogleTest or for no framework. */
  public Result of(String compiler, EmittedFile file, boolean googleTest) {
    Built built =
        run(compiler, file, googleTest, List.of(), googleTest ? googleTest(file) : List.of());
    if (!built.ran()) {
      return refused(compiler, built.last().output());
    }
    SuiteTrial.Result ran = SuiteTrial.of(compiler, built.last());
    return new Result(ran.failedTests(), ran.problem(), new TreeSet<>(), built.incomplete());
  }

  /**
   * What a program with recorder.cpp prints.
   *
   * @param problem why it does not build
   */
  public record Recording(String output, Optional<TrialFailure> problem) {}

  /** Builds and runs a program with recorder.cpp. */
  public Recording recording(EmittedFile file) {
    Built built = run(clang().toString(), file, false, RECORDER_FLAGS, RECORDER_LINK_FLAGS);
    String output = built.last().output();
    return built.ran()
        ? new Recording(output, Optional.empty())
        : new Recording("", Optional.of(TrialFailure.ofBuild(clang().toString(), output)));
  }

  /** The run of a program, or the step of its build that has failed. */
  private record Built(ToolRun last, boolean ran, boolean incomplete) {}

  private Built run(
      String compiler,
      EmittedFile file,
      boolean googleTest,
      List<String> options,
      List<String> libraries) {
    String command = List.of(compiler, folder, flags, options, libraries).toString();
    String exact = new ContentHash().add(command).add(file.content()).toString();
    // A program that builds without warnings stays the same if more warnings are switched off.
    String quiet =
        new ContentHash().add(command).add(SILENCING.matcher(file.content()).replaceAll("")) + "+";
    Built built = builds.known.getOrDefault(exact, builds.known.get(quiet));
    if (built == null) {
      built = build(compiler, file, googleTest, options, libraries, quiet);
      builds.known.put(built.ran() ? quiet : exact, built);
    }
    return built;
  }

  /** The object of a large program that has only gained a pragma for each of its warnings. */
  private Optional<String> silenced(String quiet, EmittedFile file) {
    Compiled before = builds.compiled.get(quiet);
    if (before == null || file.content().length() < LARGE_PROGRAM_CHARS) {
      return Optional.empty();
    }
    String pragmas =
        SILENCING
            .matcher(file.content())
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining());
    Set<String> warnings = refused("", before.run().output()).warnings();
    return Optional.of(before.object())
        .filter(_ -> !warnings.isEmpty())
        .filter(_ -> warnings.stream().allMatch(each -> pragmas.contains('"' + each + '"')));
  }

  /**
   * Builds and runs a program.
   *
   * @param quiet identifies it without the pragmas that switch warnings off
   */
  private Built build(
      String compiler,
      EmittedFile file,
      boolean googleTest,
      List<String> options,
      List<String> libraries,
      String quiet) {
    try {
      Files.createDirectories(folder);
      List<Compiled> linked = otherObjects(compiler, options);
      for (Compiled each : linked) {
        if (!each.run().succeeded()) {
          return new Built(each.run(), false, false);
        }
      }
      Path work = Files.createTempDirectory(builds.scratch, "trial");
      Path log = work.resolve("output.txt");
      Path program = work.resolve("program");
      String object = work.resolve("program.o").toString();
      List<String> command = command(compiler);
      command.addAll(options);
      command.add("-fno-pie");
      String text =
          options.equals(RECORDER_FLAGS) ? precompile(file.content(), command) : file.content();
      command.addAll(List.of("-c", "-", "-o", object));
      Path input = Files.writeString(work.resolve("program.cpp"), text);
      Optional<String> silenced = silenced(quiet, file);
      ToolRun built =
          silenced.isPresent()
              ? new ToolRun(0, "")
              : ToolRun.run(command, folder, input, log, NativeBuild.CPP_TIMEOUT_MILLIS);
      if (built.succeeded() && silenced.isEmpty()) {
        builds.compiled.put(quiet, new Compiled(built, object));
      }
      if (!built.succeeded() || OWN_WARNING.matcher(built.output()).find()) {
        return new Built(built, false, false);
      }
      String container = googleTest ? ReplayRuntime.FRAMEWORK_TRIAL_FILE : ReplayRuntime.TRIAL_FILE;
      List<String> width = ClangFrontEnd.widthFlags(flags);
      List<String> objects =
          new ArrayList<>(
              List.of(
                  silenced.orElse(object),
                  ReplayRuntime.object(container, clang(), width, builds.scratch).toString()));
      objects.addAll(1, linked.stream().map(Compiled::object).toList());
      objects.addAll(libraries);
      objects.add("-lstdc++");
      LinkCommand linker = new LinkCommand(toolchain, width);
      built = linker.run(objects, program, log);
      boolean incomplete = !built.succeeded() && !NativeBuild.undefined(built.output()).isEmpty();
      if (incomplete) {
        objects.addAll(WITHOUT_OTHER_FILES);
        built = linker.run(objects, program, log);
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

  private record Compiled(ToolRun run, String object) {}

  /** Compiles each linked file once for a compiler and its options. */
  private List<Compiled> otherObjects(String compiler, List<String> options) throws IOException {
    List<Compiled> all = new ArrayList<>();
    for (Other each : others) {
      List<String> command = toolchain.command(compiler, List.of("-w", "-fno-pie", "-c"));
      command.addAll(options);
      command.addAll(each.arguments());
      List<String> key = Stream.concat(Stream.of(folder.toString()), command.stream()).toList();
      Compiled compiled = builds.objects.get(key);
      if (compiled == null) {
        Path work = Files.createTempDirectory(builds.scratch, "other");
        String object = work.resolve("other.o").toString();
        command.addAll(List.of("-o", object));
        Path log = work.resolve("output.txt");
        compiled =
            new Compiled(
                ToolRun.run(command, folder, Path.of("/dev/null"), log, NativeBuild.TIMEOUT_MILLIS),
                object);
        builds.objects.put(key, compiled);
      }
      all.add(compiled);
    }
    return all;
  }

  /**
   * Precompiles the source and its headers, because a recording is repeated for each new test. Adds
   * the flags for that to a command, and returns the text with empty lines in place of that part.
   */
  private String precompile(String text, List<String> command) throws IOException {
    int end = INCLUSION.matcher(text).results().mapToInt(MatchResult::end).max().orElse(0);
    String head = text.substring(0, end);
    String key = new ContentHash().add(folder.toString()).add(command).add(head).toString();
    Optional<Path> header = builds.precompiled.get(key);
    if (header == null) {
      Path work = Files.createTempDirectory(builds.scratch, "head");
      Path output = work.resolve("head.pch");
      List<String> own = new ArrayList<>(command);
      own.addAll(
          List.of("-fpch-instantiate-templates", "-x", "c++-header", "-", "-o", output.toString()));
      Path input = Files.writeString(work.resolve("head.h"), head);
      ToolRun run =
          ToolRun.run(own, folder, input, work.resolve("output.txt"), NativeBuild.TIMEOUT_MILLIS);
      header = Optional.of(output).filter(_ -> run.succeeded());
      builds.precompiled.put(key, header);
    }
    header.ifPresent(each -> command.addAll(ClangDriver.including(each)));
    return header.isEmpty() ? text : head.replaceAll("[^\\n]+", "") + text.substring(end);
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
