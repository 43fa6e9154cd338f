package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.Parallel;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/**
 * Runs plain test programs in the sandbox while each {@link Influence} is varied. The date, line
 * numbers and paths vary in a build from {@link ShiftedSources}, and the rest in {@code
 * variation.c}.
 */
@NullMarked
public final class VariedTrial {
  private static final String MAIN_FILE = "variation.c";
  private static final Map<String, String> SOURCES =
      Map.of(
          MAIN_FILE,
          Resources.text(VariedTrial.class, MAIN_FILE),
          "kernel.h",
          Resources.text(ReplayRuntime.class, "kernel.h"));
  private static final List<String> FLAGS =
      List.of("-std=gnu11", "-O1", "-ffreestanding", "-fno-stack-protector", "-fno-pie", "-c");
  private static final String TRACING = "-fsanitize-coverage=trace-pc";
  private static final String FILLING = "-ftrivial-auto-var-init=pattern";
  private static final long RUN_TIMEOUT_MILLIS = 600_000;

  private final SuiteCompiler compiler;
  private final List<String> plainObjects;
  private final int processors;
  private final ShiftedSources shifted;
  private final Set<String> variedFunctions;
  private final Set<Influence> ofBuild = EnumSet.noneOf(Influence.class);

  /** The positions of the parts that differ in the shifted build. */
  private final Set<Integer> shiftedParts = new HashSet<>();

  /** The positions of the parts that call a function which is varied at run time. */
  private final Set<Integer> askingParts = new HashSet<>();

  private List<String> precompiled = List.of();

  /** Which program is built. */
  public enum Build {
    /** It has the shifted sources. */
    SHIFTED,
    /** It has the shifted sources, reports the path of each test, and varies nothing else. */
    SHIFTED_AND_TRACED,
    /** It has the original sources, and reports the path of each test. */
    TRACED
  }

  /**
   * Finds out what can matter to the tests of a program.
   *
   * @param compiler its first part stands for the tests
   * @param sample a program with any of the tests
   * @param plainObjects the object of each further part; empty if they are not compiled yet
   */
  public VariedTrial(
      SuiteCompiler compiler, String sample, List<String> plainObjects, int processors) {
    this.processors = processors;
    this.compiler = compiler;
    this.plainObjects = plainObjects;
    try {
      Files.createDirectories(compiler.folder());
      Path work = Files.createTempDirectory(compiler.scratch(), "variation");
      this.shifted = new ShiftedSources(work.resolve("shifted"));
      // In C, the suite has a stub for each of these functions.
      this.variedFunctions = compiler.build().cpp() ? variedFunctions() : Set.of();
      List<BuildInfluences> found =
          Parallel.map(
              IntStream.range(0, compiler.build().parts().size()).boxed().toList(),
              processors,
              part -> preprocess(part, sample, work));
      for (int part = 0; part < found.size(); part++) {
        note(part, found.get(part));
        if (hasObject(part)
            && !Collections.disjoint(
                variedFunctions,
                SymbolTable.linkageOf(Path.of(plainObjects.get(part - 1))).needed())) {
          askingParts.add(part);
        }
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(compiler.scratch(), e);
    }
  }

  /** Takes note of the undefined symbols of the tests, and of the parts that have no object. */
  public void noteCalls(Set<String> symbols) {
    if (!Collections.disjoint(variedFunctions, symbols)) {
      IntStream.range(0, compiler.build().parts().size())
          .filter(part -> !hasObject(part))
          .forEach(askingParts::add);
    }
  }

  /** Takes the flags for a precompiled header of the tests, which shifted builds cannot use. */
  public void precompile(List<String> flags) {
    precompiled = flags;
  }

  private boolean hasObject(int part) {
    return part > 0 && !plainObjects.isEmpty();
  }

  private Set<String> variedFunctions() throws IOException {
    SymbolTable.Linkage symbols = SymbolTable.linkageOf(runtime(List.of()));
    Set<String> functions = new HashSet<>(symbols.defined());
    functions.removeAll(symbols.strong());
    functions.remove("fork");
    return functions;
  }

  private Path runtime(List<String> widthFlags) {
    return ReplayRuntime.object(
        SOURCES,
        MAIN_FILE,
        compiler.container().orElseThrow().clang(),
        Stream.concat(widthFlags.stream(), FLAGS.stream()).toList(),
        compiler.scratch());
  }

  private BuildInfluences preprocess(int part, String sample, Path work) {
    List<String> command =
        part == 0
            ? Stream.concat(compiler.command().stream(), Stream.of("-")).toList()
            : compiler.command(compiler.build().parts().get(part), List.of());
    try {
      return BuildInfluences.of(
          command,
          part == 0 ? sample : "",
          compiler.folder(),
          Files.createTempDirectory(work, "part"));
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(work, e);
    }
  }

  private void note(int part, BuildInfluences found) throws IOException {
    if (!found.influences().isEmpty()) {
      ofBuild.addAll(found.influences());
      shiftedParts.add(part);
      for (Path file : found.files()) {
        shifted.add(file);
      }
    }
  }

  /**
   * Makes the shifted build also fill each local variable where it is declared, if the compiler
   * can. A variable in a loop then does not keep its value from the previous iteration.
   */
  public void fillVariables() {
    List<String> command = new ArrayList<>(compiler.command());
    command.addAll(List.of(FILLING, "-w", "-E", "/dev/null"));
    if (compiler.run(command).succeeded()) {
      ofBuild.add(Influence.UNINITIALISED);
    }
  }

  /** Whether no variation can change the result of any test. */
  public boolean isNeedless() {
    return ofBuild.isEmpty() && askingParts.isEmpty();
  }

  /** Whether a function gives a value that is varied at run time, so that paths are compared. */
  public boolean varies(String function) {
    return variedFunctions.contains(function);
  }

  /** The influences in which the shifted build differs from the usual one. */
  public Set<Influence> ofBuild() {
    return Set.copyOf(ofBuild);
  }

  /** Builds and runs a program with so many tests. Empty if it does not build or run. */
  public Optional<VariedRuns> run(String text, int tests, Build build) {
    try {
      List<String> objects = new ArrayList<>();
      for (SuiteCompiler.Compiled compiled : compileAll(text, build)) {
        if (!compiled.run().succeeded()) {
          return failed(compiled.run());
        }
        objects.add(compiled.object());
      }
      objects.add(runtime(compiler.build().widthFlags()).toString());
      if (build == Build.SHIFTED_AND_TRACED) {
        objects.add("-Wl,--defsym=farkas_runs_once=1");
      }
      Path program = Files.createTempDirectory(compiler.scratch(), "varied").resolve("program");
      ToolRun linked = compiler.link(objects, List.of(), program);
      if (!linked.succeeded() && compiler.build().cpp()) {
        linked = compiler.link(objects, CppTrial.WITHOUT_OTHER_FILES, program);
      }
      if (!linked.succeeded()) {
        return failed(linked);
      }
      ToolRun ran =
          ToolRun.runQuietly(
              program, compiler.folder(), program.resolveSibling("output"), RUN_TIMEOUT_MILLIS);
      return SymbolTable.ofAnyFile(program)
          .flatMap(symbols -> VariedRuns.of(ran.output(), symbols, tests))
          .or(() -> failed(ran));
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(compiler.scratch(), e);
    }
  }

  private List<SuiteCompiler.Compiled> compileAll(String text, Build build) {
    return Parallel.map(
        IntStream.range(0, compiler.build().parts().size()).boxed().toList(),
        processors,
        part -> {
          try {
            return compile(part, text, build);
          } catch (IOException e) {
            throw NativeBuild.scratchFailure(compiler.scratch(), e);
          }
        });
  }

  private static Optional<VariedRuns> failed(ToolRun step) {
    DebugLog.log("a varied trial does not build or run: %.2000s", step.output());
    return Optional.empty();
  }

  /** A C++ file takes long to compile, so it is traced only if it gets a varied value itself. */
  private SuiteCompiler.Compiled compile(int position, String text, Build build)
      throws IOException {
    boolean shifts = build != Build.TRACED && shiftedParts.contains(position);
    SuiteCompiler used = shifts ? shifted.compiler(compiler) : compiler;
    SuiteBuild.Part part = used.build().parts().get(position);
    if (position == 0) {
      List<String> flags = new ArrayList<>(List.of("-w"));
      flags.addAll(shifts ? List.of() : precompiled);
      if (build != Build.SHIFTED) {
        flags.add(TRACING);
      }
      if (build != Build.TRACED && ofBuild.contains(Influence.UNINITIALISED)) {
        flags.add(FILLING);
      }
      return used.compile(text, flags);
    }
    boolean traces =
        shifts
            || (build != Build.SHIFTED
                && (!part.cpp()
                    || shiftedParts.contains(position)
                    || askingParts.contains(position)));
    if (traces) {
      List<String> flags = Stream.concat(part.flags().stream(), Stream.of(TRACING)).toList();
      return used.compile(new SuiteBuild.Part(part.source(), flags));
    }
    return hasObject(position)
        ? new SuiteCompiler.Compiled(new ToolRun(0, ""), plainObjects.get(position - 1))
        : used.compile(part);
  }
}
