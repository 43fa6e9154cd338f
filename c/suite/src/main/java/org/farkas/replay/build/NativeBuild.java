package org.farkas.replay.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Category;
import org.farkas.base.ContentHash;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.lowering.CppRuntime;
import org.farkas.frontend.clang.nativecode.NativeBitcode.Purpose;
import org.farkas.frontend.clang.text.ForeignAssembly;
import org.farkas.source.cpp.ConsoleInput;
import org.farkas.source.language.Language.Trait;
import org.farkas.testcase.StubNames;

/**
 * Builds the native program of one source file.
 *
 * <p>What the compiler refuses of the harness is left out and named as unsupported, function by
 * function; functions that nobody defines become stubs. Builds are kept in the scratch folder under
 * the hash of everything that went into them.
 */
public final class NativeBuild {
  public static final long TIMEOUT_MILLIS = 120_000;

  /** A large C++ file or suite takes minutes to compile on a busy machine. */
  public static final long CPP_TIMEOUT_MILLIS = 900_000;

  private static final int MAX_ATTEMPTS = 6;
  private static final String EXECUTABLE = "replay";

  /**
   * The instrumented text defines the wrapped operators new and delete. What nobody defines gets
   * the address 0: the machine does not go past it, and a native run ends there.
   */
  private static final List<String> CPP_LINK_FLAGS =
      List.of(
          "-Wl,--wrap=_Znwm,--wrap=_Znam,--wrap=_ZdlPv,--wrap=_ZdaPv,--wrap=_ZdlPvm,--wrap=_ZdaPvm",
          "-Wl,--wrap=_ZnwmRKSt9nothrow_t,--wrap=_ZnamRKSt9nothrow_t",
          "-Wl,--unresolved-symbols=ignore-all",
          "-lstdc++");

  private static final Pattern HARNESS_ERROR =
      Pattern.compile(Harness.MARKER + "(\\S+?):\\d+:\\d+: (?:fatal )?error: (.*)");
  private static final Pattern UNDEFINED =
      Pattern.compile("undefined (?:reference to|symbol:) [`']?([A-Za-z_$.][\\w$.]*)");

  private final ReplaySource replaySource;
  private final Path scratch;
  private final Purpose purpose;
  private final SortedMap<String, String> omitted = new TreeMap<>();
  private final SortedSet<String> stubs;

  private NativeBuild(ReplaySource replaySource, Path scratch, Purpose purpose) {
    this.purpose = purpose;
    this.replaySource = replaySource;
    this.scratch = scratch;
    this.stubs = new TreeSet<>(replaySource.stubs());
  }

  /**
   * Builds, or finds an earlier build of the same.
   *
   * @param scratch an existing folder
   * @throws DiagnosticException RESOURCES if a tool is killed or missing, INTERNAL if the
   *     instrumented text doesn't compile
   */
  public static NativeProgram build(ReplaySource replaySource, Path scratch) {
    NativeProgram program = new NativeBuild(replaySource, scratch, Purpose.TRACES).build();
    return program.with(
        new SanitizedBuild(
            () -> new NativeBuild(replaySource, scratch, Purpose.SANITIZERS).build()));
  }

  /**
   * The same with branch distances in place of traces; empty if that fails, since no verdict needs
   * it.
   */
  public static Optional<NativeProgram> buildForSearches(ReplaySource replaySource, Path scratch) {
    try {
      return Optional.of(new NativeBuild(replaySource, scratch, Purpose.SEARCHES).build());
    } catch (DiagnosticException _) {
      return Optional.empty();
    }
  }

  private NativeProgram build() {
    try {
      byte[] unit = Files.readAllBytes(replaySource.instrumentedFile());
      Path kept = scratch.resolve(purpose + "-" + hash(unit).substring(0, 32));
      if (Files.isRegularFile(kept.resolve(EXECUTABLE))) {
        return BuildNotes.read(replaySource.source(), kept, EXECUTABLE);
      }
      Path folder = Files.createTempDirectory(scratch, "building");
      Path runtime =
          ReplayRuntime.object(
              ReplayRuntime.SOURCE_FILE, replaySource.clang(), runtimeFlags(), scratch);
      NativeCompiler compiler = new NativeCompiler(replaySource, purpose, scratch, folder);
      List<Path> objects = companions(compiler);
      objects.add(runtime);
      Harness harness = attempts(unit, compiler, objects);
      NativeProgram program =
          new NativeProgram(
              replaySource.source(),
              folder.resolve(EXECUTABLE),
              harness.stubs(),
              harness.unsupported());
      BuildNotes.write(program, folder);
      return moveTo(kept, folder, program);
    } catch (IOException e) {
      throw scratchFailure(scratch, e);
    }
  }

  private List<String> runtimeFlags() {
    List<String> flags = new ArrayList<>(targetFlags(replaySource.flags()));
    if (purpose == Purpose.SANITIZERS) {
      flags.addAll(List.of("-DFARKAS_SANITIZE", "-D_GNU_SOURCE"));
    } else if (purpose == Purpose.SEARCHES) {
      flags.add("-DFARKAS_SEARCH");
      if (replaySource.source().language().has(Trait.CLASS_LIBRARY)) {
        flags.addAll(List.of("-DFARKAS_CPP", "-D_GNU_SOURCE"));
      }
    } else if (replaySource.source().language().has(Trait.CLASS_LIBRARY)) {
      flags.add("-DFARKAS_OBSERVE");
    }
    return flags;
  }

  private String hash(byte[] unit) throws IOException {
    ContentHash hash =
        new ContentHash()
            .add(unit)
            .add(replaySource.flags())
            .add(replaySource.clang().toString())
            .add(List.copyOf(replaySource.stubs()));
    for (Path companion : replaySource.companions()) {
      hash.add(Files.readAllBytes(companion));
    }
    hash.add(ReplayRuntime.HASH);
    return hash.add(harness(false).text()).toString();
  }

  private Harness harness(boolean standalone) {
    return HarnessWriter.write(
        replaySource.source(),
        replaySource.bitcode().scripts(),
        stubs,
        replaySource.endingStubs(),
        omitted,
        standalone);
  }

  private NativeProgram moveTo(Path kept, Path folder, NativeProgram program) {
    try {
      Files.move(folder, kept, StandardCopyOption.ATOMIC_MOVE);
      return BuildNotes.read(replaySource.source(), kept, EXECUTABLE);
    } catch (IOException _) {
      return program; // somebody else built the same at the same time
    }
  }

  private Harness attempts(byte[] instrumented, NativeCompiler compiler, List<Path> objects)
      throws IOException {
    byte[] unit = instrumented;
    String problem = "";
    boolean standalone = !replaySource.bitcode().own().isEmpty();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Harness harness = harness(standalone);
      if (standalone && !compiler.deriveUnit(harness)) {
        standalone = false;
        continue;
      }
      if (!standalone) {
        ToolRun compiled = compiler.compileUnit(unit, harness);
        if (!compiled.succeeded()) {
          problem = compiled.output();
          if (unit == instrumented && ForeignAssembly.refused(problem)) {
            unit = ForeignAssembly.withTraps(instrumented);
          } else if (!omitRefusedItems(problem)) {
            throw failure("the instrumented text does not compile", problem);
          }
          continue;
        }
      }
      ToolRun linker = link(harness, compiler, objects);
      if (linker.succeeded()) {
        return harness;
      }
      problem = linker.output();
      if (!stubUndefinedFunctions(problem)) {
        if (!standalone) {
          throw failure("the replay program does not link", problem);
        }
        standalone = false;
      }
    }
    throw failure("the replay program can't be built", problem);
  }

  /** The objects of the program's other files. */
  private List<Path> companions(NativeCompiler compiler) throws IOException {
    List<Path> objects = new ArrayList<>();
    for (Path companion : replaySource.companions()) {
      Path object = compiler.folder().resolve("other" + objects.size() + ".o");
      ToolRun compiled = compiler.companion(objects.size(), object);
      if (!compiled.succeeded()) {
        throw failure(
            "the text of " + companion.getFileName() + " does not compile", compiled.output());
      }
      objects.add(object);
    }
    return objects;
  }

  private ToolRun link(Harness harness, NativeCompiler compiler, List<Path> more) {
    Path folder = compiler.folder();
    List<String> objects = new ArrayList<>();
    objects.add(compiler.unitObject().toString());
    more.forEach(object -> objects.add(object.toString()));
    SortedSet<String> wrapped = new TreeSet<>(ReplayRuntime.WRAPPED);
    harness.stubs().stream()
        .filter(n -> !StubNames.isPointerStub(n))
        .map(Program::nativeName)
        .forEach(wrapped::add);
    wrapped.forEach(name -> objects.add("-Wl,--wrap=" + name));
    if (!replaySource.companions().isEmpty()) {
      objects.add("-Wl,-z,muldefs"); // inline functions; the unit's come first
    }
    if (replaySource.source().language().has(Trait.CLASS_LIBRARY)) {
      objects.addAll(CPP_LINK_FLAGS);
    }
    // Only a text that includes <iostream> has the wrappers; string streams use the operators too.
    if (replaySource.source().variables().stream().anyMatch(it -> ConsoleInput.owns(it.irName()))) {
      objects.add(CppRuntime.linkFlag());
    }
    if (purpose == Purpose.SANITIZERS) {
      objects.add("-ldl");
    }
    return new LinkCommand(replaySource.toolchain(), targetFlags(replaySource.flags()))
        .runWithAtomics(objects, folder.resolve(EXECUTABLE), folder.resolve("linker.txt"));
  }

  /** The flags that choose the processor, its conventions or where the system's files are. */
  static List<String> targetFlags(List<String> flags) {
    return flags.stream()
        .filter(
            f ->
                f.startsWith("-m")
                    || f.startsWith("--target=")
                    || f.startsWith("--sysroot=")
                    || f.startsWith("--gcc-toolchain="))
        .toList();
  }

  private boolean omitRefusedItems(String output) {
    boolean found = false;
    Matcher matcher = HARNESS_ERROR.matcher(output);
    while (matcher.find()) {
      found |= omitted.putIfAbsent(matcher.group(1), matcher.group(2)) == null;
    }
    return found;
  }

  private boolean stubUndefinedFunctions(String output) {
    boolean found = false;
    for (String name : undefined(output)) {
      boolean defined = replaySource.source().function(name).map(f -> f.defined()).orElse(false);
      found |= !defined && stubs.add(name);
    }
    return found;
  }

  private static DiagnosticException failure(String what, String output) {
    return DiagnosticException.internal(
        "native-build-failed", "the file compiles, but " + what + ": " + firstErrors(output));
  }

  /** The names that a linker misses. */
  public static SortedSet<String> undefined(String output) {
    SortedSet<String> names = new TreeSet<>();
    Matcher matcher = UNDEFINED.matcher(output);
    while (matcher.find()) {
      names.add(matcher.group(1));
    }
    return names;
  }

  /** The first few lines that say what is wrong. */
  public static String firstErrors(String output) {
    List<String> lines =
        output.lines().filter(l -> l.contains("error") || l.contains("undefined")).toList();
    List<String> chosen = lines.isEmpty() ? output.lines().toList() : lines;
    return String.join("; ", chosen.subList(0, Math.min(3, chosen.size())));
  }

  public static DiagnosticException scratchFailure(Path scratch, IOException cause) {
    if (FullDisk.caused(cause, scratch)) {
      return FullDisk.failure(scratch, FullDisk.SCRATCH_ADVICE, cause);
    }
    return new DiagnosticException(
        Diagnostic.of(
            Category.RESOURCES,
            "scratch-not-writable",
            "can't write to the scratch folder " + scratch + ": " + cause.getMessage(),
            "free some disk space, or choose another folder with --out"),
        cause);
  }
}
