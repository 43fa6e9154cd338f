package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.text.InstalledText;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rows of an installed file twice. With the library as the project compiles it, they run
 * in their order. With the instrumented library, each runs in a process of its own.
 */
@NullMarked
final class InstalledRuns {
  private static final long TIMEOUT_MILLIS = 60_000;
  private static final Pattern SLOTS = Pattern.compile("@farkas(?: \\d{1,7}){2,}+");

  private static final Pattern START = Pattern.compile("@start (\\d{1,7})");

  private static final String IN_ORDER =
      """
      #undef FARKAS_RECORD
      #define FARKAS_RECORD(number, ...) do { fprintf(stderr, "\\n@start %d\\n", number); \
      FARKAS_PRINT(number, __VA_ARGS__); } while (0)
      """;

  private static final String ALONE =
      """
      #include <sys/wait.h>
      #include <unistd.h>
      #ifdef __cplusplus
      extern "C"
      #endif
      void __farkas_test(int);
      #undef FARKAS_RECORD
      #define FARKAS_RECORD(number, ...) do { fflush(NULL); if (fork() == 0) { alarm(2); \
      __farkas_test(number + 1); FARKAS_PRINT(number, __VA_ARGS__); _exit(0); } wait(NULL); } while (0)
      """;

  private final OpenLibrary library;
  private final LibraryContext context;
  private final Path folder;
  private @Nullable List<String> objects;
  private @Nullable List<String> meter;

  /** The last row that the plain program has started. */
  private int started;

  /**
   * What the rows have shown, by their indexes in the file.
   *
   * @param messages those of the plain build, which name the file and its lines
   * @param crashed the row that has ended the plain program, or -1
   * @param alone the results under sanitizers
   */
  record Result(
      boolean isBuilt,
      String messages,
      int crashed,
      Map<Integer, String> results,
      Map<Integer, String> alone,
      Map<Integer, BitSet> slots) {
    BitSet covered() {
      BitSet all = new BitSet();
      slots.forEach((row, own) -> all.or(alone.containsKey(row) ? own : new BitSet()));
      return all;
    }
  }

  /** The folder is that of the installed file. */
  InstalledRuns(OpenLibrary library, Path folder) {
    this.library = library;
    this.context = library.context;
    this.folder = folder;
  }

  Result run(InstalledFile file, String header) throws IOException {
    Map<Integer, String> results = new HashMap<>();
    Map<Integer, String> alone = new HashMap<>();
    Map<Integer, BitSet> slots = new HashMap<>();
    List<ToolRun> builds;
    started = -1;
    try (var _ = Activity.DELIVERY.start()) {
      builds =
          context.map(
              List.of(false, true),
              instrumented ->
                  run(
                      file,
                      header,
                      instrumented,
                      instrumented ? alone : results,
                      instrumented ? slots : new HashMap<>()));
    }
    return new Result(
        builds.getFirst().succeeded(),
        builds.getFirst().output(),
        results.containsKey(started) ? -1 : started,
        results,
        alone,
        slots);
  }

  /** A test without rows is the user's, and may need its framework. Lines keep their numbers. */
  private static String recording(InstalledFile file) {
    SuiteText suite = file.suite();
    String text =
        suite
            .pieces()
            .map(
                it ->
                    !file.form().hasMain()
                            && suite.testOf(it).isPresent()
                            && new RowLines(it.text()).size() == 0
                        ? it.text().replaceAll("[^\\n]", "")
                        : it.text())
            .collect(Collectors.joining());
    return new RowLines(text).recording(0).replaceFirst("^\u00ef\u00bb\u00bf", "");
  }

  private ToolRun run(
      InstalledFile file,
      String header,
      boolean instrumented,
      Map<Integer, String> results,
      Map<Integer, BitSet> slots)
      throws IOException {
    Path work = context.newFolder();
    Files.writeString(
        work.resolve(InstalledText.headerName(library.language)),
        header,
        StandardCharsets.ISO_8859_1);
    String start =
        (!instrumented
                ? ""
                : library.language.has(Language.Trait.CLASS_LIBRARY)
                    ? LibraryTrial.CHECKED_RELEASES
                    : LibraryTrial.CHECKED_HEAP)
            + (library.hasFolder()
                ? "const char farkas_project[] = %s;\n"
                    .formatted(CharacterText.string(context.root() + "/"))
                : "")
            + RowLines.RECORDING
            + (instrumented ? ALONE : IN_ORDER);
    Path prefix =
        Files.writeString(
            work.resolve("prefix.h"), "#pragma GCC system_header\n" + start + file.form().runner());
    Path source =
        Files.writeString(work.resolve(file.name()), recording(file), StandardCharsets.ISO_8859_1);

    List<String> flags = new ArrayList<>(library.flagsOfCalls());
    flags.addAll(instrumented ? library.flagsBesideMarks() : List.of());
    flags.addAll(
        List.of("-iquote", existingFolder(work).toString(), "-include", prefix.toString()));
    Path object = work.resolve("rows.o");
    Path program;
    ToolRun built = new ToolRun(0, "");
    try {
      if (instrumented) {
        meter = meter == null ? library.meter() : meter;
        program =
            library
                .program()
                .link(
                    LibraryObject.compile(source, flags, object).object(),
                    meter,
                    library.toolchain);
      } else {
        built = compile(source, flags, object);
        if (!built.succeeded()) {
          return built;
        }
        objects = objects == null ? library.unchangedObjects() : objects;
        program = library.program().link(object, objects, library.toolchain);
      }
      for (String line :
          ToolRun.runToEnd(program, work, work.resolve("log"), TIMEOUT_MILLIS)
              .output()
              .lines()
              .toList()) {
        Matcher row = START.matcher(line);
        if (row.matches() && !instrumented) {
          started = Integer.parseInt(row.group(1));
        } else if (!RowLines.take(line, results) && SLOTS.matcher(line).matches()) {
          int[] numbers =
              Stream.of(line.split(" ", -1)).skip(1).mapToInt(Integer::parseInt).toArray();
          IntStream.of(numbers)
              .skip(1)
              .forEach(slots.computeIfAbsent(numbers[0] - 1, _ -> new BitSet())::set);
        }
      }
      return built;
    } catch (DiagnosticException e) {
      DebugLog.log("the installed rows do not run: %s", e.diagnostic().message());
      return new ToolRun(1, e.diagnostic().message());
    }
  }

  /** A path that starts with two dots needs a folder that exists. */
  private Path existingFolder(Path work) throws IOException {
    if (Files.isDirectory(folder)) {
      return folder;
    }
    Path tree = Files.createDirectory(work.resolve("tree"));
    for (Path each : ProjectFiles.entries(folder.resolveSibling(""))) {
      Files.createSymbolicLink(tree.resolve(String.valueOf(each.getFileName())), each);
    }
    return Files.createDirectory(tree.resolve(String.valueOf(folder.getFileName())));
  }

  private ToolRun compile(Path source, List<String> flags, Path object) {
    BuildToolchain toolchain = library.toolchain;
    List<String> command =
        new ArrayList<>(
            toolchain.command(toolchain.gcc().orElseGet(toolchain::clang).toString(), List.of()));
    command.addAll(flags);
    command.addAll(
        List.of(
            "-O0",
            "-Wall",
            "-Wextra",
            "-fno-pie",
            "-c",
            source.toString(),
            "-o",
            object.toString()));
    try (var _ = Activity.COMPILERS.start()) {
      return ToolRun.run(
          command, source.resolveSibling("compiler.log"), NativeBuild.CPP_TIMEOUT_MILLIS);
    }
  }
}
