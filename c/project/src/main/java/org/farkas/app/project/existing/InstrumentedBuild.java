package org.farkas.app.project.existing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.existing.TestWorkspace;
import org.farkas.app.project.sources.RecordedFlags;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.instrument.CallMarks;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Turns the calls of a build into calls that compile instrumented files. Safe for threads. */
@NullMarked
final class InstrumentedBuild {
  private static final long COMPILE_MILLIS = 1_800_000;

  /** The programs with which a build tries the compiler. */
  private static final Pattern PROBE =
      Pattern.compile("(?s).*/(CMakeTmp/|CMakeScratch/|CompilerId|meson-private/|conftest\\.).*");

  /**
   * An instrumented file.
   *
   * @param offsetBytes of its flags in the record of a process
   * @param calls empty unless it records calls
   */
  record Unit(
      DecisionModel model, HitMarks marks, int offsetBytes, Optional<CallMarks.Legend> calls) {}

  private final Path root;
  private final TestWorkspace workspace;
  private final SupportCode support;
  private final Predicate<Path> inScope;
  private final Set<Decision.Kind> marks;
  private final Map<Path, Boolean> measured = new ConcurrentHashMap<>();
  private final AtomicInteger folders = new AtomicInteger();
  private final AtomicInteger nextOffset = new AtomicInteger(ProcessRecord.HEAD_BYTES);

  final List<Unit> units = Collections.synchronizedList(new ArrayList<>());

  /** By file from the root, why it was compiled without instrumentation. */
  final Map<Path, String> skipped = new ConcurrentHashMap<>();

  /** By file from the root, the flags with which it was first compiled; paths are absolute. */
  final Map<Path, List<String>> flags = new ConcurrentHashMap<>();

  /** By compiled file, the files of its measured functions; all are named from the root. */
  final Map<Path, Set<Path>> definitions = new ConcurrentHashMap<>();

  /** Measures the files that {@code inScope} accepts, by their paths from the root. */
  InstrumentedBuild(
      Path root,
      TestWorkspace workspace,
      SupportCode support,
      Predicate<Path> inScope,
      Set<Decision.Kind> marks) {
    this.root = root;
    this.workspace = workspace;
    this.support = support;
    this.inScope = inScope;
    this.marks = marks;
  }

  /** Compiles the sources that are measured, and returns the command for the rest of the call. */
  List<String> rewrite(CompilerCall call) {
    Map<String, Path> compiled = new HashMap<>();
    for (String source : call.sources()) {
      Path file = call.directory().resolve(source);
      if (PROBE.matcher(file.toString()).matches()) {
        return call.words();
      }
      try {
        compile(call, source).ifPresent(object -> compiled.put(source, object));
      } catch (IOException | RuntimeException | StackOverflowError e) {
        String why =
            e instanceof DiagnosticException known
                ? known.diagnostic().message() + known.diagnostic().where().remark("")
                : e.toString();
        DebugLog.failure("cannot instrument " + file, e);
        workspace.log("[%s is not measured: %s]".formatted(file, why));
        own(file).ifPresent(each -> skipped.put(each, why.replace(workspace.copy() + "/", "")));
      }
    }
    if (call.links()) {
      return call.rest(compiled, List.of(support.runtime(call)));
    }
    return compiled.isEmpty() ? call.words() : call.rest(compiled, List.of());
  }

  /** The path from the root, if the file is the project's and in scope. */
  private Optional<Path> own(Path file) {
    return inProject(file).filter(inScope);
  }

  private Optional<Path> inProject(Path file) {
    Path real = ProjectFiles.real(file);
    return Stream.of(workspace.copy(), root)
        .filter(real::startsWith)
        .map(folder -> folder.relativize(real))
        .findFirst()
        .filter(each -> Files.isRegularFile(root.resolve(each)));
  }

  private boolean isMeasured(Path file) {
    return measured.computeIfAbsent(
        file,
        _ ->
            own(file).isPresent()
                && (!file.toString().matches("(?s).*\\.h[^./]*")
                    || HeaderText.of(file).hasFunctionBody()));
  }

  private Optional<Path> compile(CompilerCall call, String source) throws IOException {
    Path file = call.directory().resolve(source);
    List<String> own = RecordedFlags.ofCommand(call.words(), call.directory(), Language.of(file));
    inProject(file).ifPresent(each -> flags.putIfAbsent(each, own));
    List<String> all = new ArrayList<>(own);
    if (!source.startsWith("/")) {
      all.add("-fmacro-prefix-map=" + call.directory() + "/=");
    }
    Path folder = workspace.scratch().resolve("units/" + folders.getAndIncrement());
    Optional<MeasuredSource> read =
        MeasuredSource.read(
            new MeasuredSource.Request(
                file, call.language(source), all, marks, this::isMeasured, support.recordsCalls()),
            Files.createDirectories(folder));
    return read.isEmpty() ? Optional.empty() : Optional.of(compile(call, read.get(), folder));
  }

  private Path compile(CompilerCall call, MeasuredSource source, Path folder) throws IOException {
    HitMarks hits = new HitMarks(source.model());
    Unit unit =
        new Unit(
            source.model(),
            hits,
            nextOffset.getAndAdd(hits.sizeBytes()),
            source.calls().map(CallMarks::legend));
    boolean cpp = source.language() == Language.CPP;
    // The compiler names the object after the file, unless the call names it.
    String stem = String.valueOf(source.model().file().getFileName()).replaceFirst("[^.]*$", "");
    Path text = Files.createDirectories(folder.resolve("text")).resolve(stem + (cpp ? "cpp" : "c"));
    Files.writeString(
        text,
        hits.instrument(source.text(), source.sites(), source.calls(), cpp, unit.offsetBytes()),
        StandardCharsets.ISO_8859_1);
    Path object = folder.resolve("unit.o");
    ToolRun run = run(call, call.compiling(text, object), folder);
    if (!run.succeeded() && source.calls().isPresent()) {
      DebugLog.log("cannot record the calls of %s: %s", source.model().file(), run.output());
      return compile(call, source.withoutCalls(), folder);
    }
    if (!run.succeeded()) {
      // Clang has expanded the macros, so the text may use what only clang knows.
      Path clang = ClangTools.unpacked().clang();
      workspace.log("[%s is compiled with clang]".formatted(source.model().file()));
      run = run(call, call.compiling(text, object, clang, source.flags()), folder);
    }
    if (!run.succeeded()) {
      throw DiagnosticException.internal(
          "instrumented-text",
          "the instrumented text does not compile: "
              + run.output().lines().filter(line -> line.contains("error")).findFirst().orElse(""));
    }
    units.add(unit);
    Set<Path> files = new HashSet<>();
    source
        .model()
        .functions()
        .forEach(each -> own(Path.of(each.where().file())).ifPresent(files::add));
    inProject(source.model().file()).ifPresent(each -> definitions.putIfAbsent(each, files));
    return object;
  }

  private static ToolRun run(CompilerCall call, List<String> command, Path folder) {
    return ToolRun.run(
        command, call.directory(), Path.of("/dev/null"), folder.resolve("log"), COMPILE_MILLIS);
  }
}
