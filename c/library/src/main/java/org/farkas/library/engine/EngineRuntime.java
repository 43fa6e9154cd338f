package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.NativeLibraries;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the native search or the meter as one object, and keeps it in the cache folder. Only the
 * symbols that the sources mark as {@code EXPORTED} stay global, so no other name can clash with
 * one of the library.
 */
@NullMarked
final class EngineRuntime {
  /** The functions of the C library whose calls the linker must lead to the engine. */
  static final List<String> INTERCEPTED =
      Pattern.compile("\\b__wrap_(\\w+)\\(")
          .matcher(
              Resources.text(EngineRuntime.class, "interceptors.c")
                  + Resources.text(EngineRuntime.class, "streams.c"))
          .results()
          .map(it -> it.group(1))
          .distinct()
          .toList();

  private static final List<String> FLAGS =
      List.of(
          "-std=gnu11",
          "-D_GNU_SOURCE",
          "-O2",
          "-Wall",
          "-Wextra",
          "-Werror",
          "-fwrapv",
          "-fno-strict-aliasing",
          "-fno-delete-null-pointer-checks",
          "-fno-omit-frame-pointer",
          "-fno-pie",
          "-fvisibility=hidden",
          "-c");

  private static final Pattern INCLUDE = Pattern.compile("(?m)^#include \"(\\w+)\\.h\"");

  private EngineRuntime() {}

  /**
   * Returns the object of a program, and builds it unless the cache has it.
   *
   * @param program the name of its main file without the ending
   * @param runsMain whether its runs may end the process. They then restore the data of the shared
   *     libraries in C++ too.
   */
  static Path object(String program, boolean cpp, boolean runsMain, Path scratch) {
    SortedMap<String, String> sources = sources(program, cpp);
    if (runsMain && sources.containsKey("system_state_cpp.c")) {
      collect("system_state_c.c", cpp, sources);
      sources.remove("system_state_cpp.c");
    }
    ContentHash hash =
        new ContentHash()
            .add(FLAGS)
            .add(ClangTools.unpacked().clang().toString())
            .add(List.copyOf(sources.keySet()))
            .add(List.copyOf(sources.values()));
    Path cached = NativeLibraries.cacheDirectory().resolve("replay").resolve(hash + ".o");
    try {
      return Files.isRegularFile(cached) ? cached : keep(build(sources, scratch), cached);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  /**
   * The texts of a program by their file names. A file that includes {@code NAME.h} brings in
   * {@code NAME.c}, and either {@code NAME_c.c} or {@code NAME_cpp.c}, if these exist.
   */
  static SortedMap<String, String> sources(String program, boolean cpp) {
    SortedMap<String, String> sources = new TreeMap<>();
    collect(program + ".c", cpp, sources);
    return sources;
  }

  private static void collect(String file, boolean cpp, Map<String, String> sources) {
    Optional<String> text = Resources.find(EngineRuntime.class, file);
    if (text.isPresent() && sources.putIfAbsent(file, text.get()) == null) {
      for (MatchResult include : INCLUDE.matcher(text.get()).results().toList()) {
        for (String ending : List.of(".h", ".c", cpp ? "_cpp.c" : "_c.c")) {
          collect(include.group(1) + ending, cpp, sources);
        }
      }
    }
  }

  /** Compiles and joins the sources in a new folder. */
  static Path build(SortedMap<String, String> sources, Path scratch) throws IOException {
    Path folder = Files.createTempDirectory(scratch, "runtime");
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Files.writeString(folder.resolve(source.getKey()), source.getValue());
    }
    List<Path> units =
        sources.keySet().stream().filter(it -> it.endsWith(".c")).map(folder::resolve).toList();
    Queue<Path> left = new ConcurrentLinkedQueue<>(units);
    List<Background<Boolean>> compilers =
        Stream.generate(() -> Background.start("engine compiler", () -> compile(left)))
            .limit(Math.min(units.size(), Runtime.getRuntime().availableProcessors()))
            .toList();
    compilers.forEach(Background::close);
    compilers.forEach(Background::result);

    ClangTools tools = ClangTools.unpacked();
    Path object = folder.resolve("runtime.o");
    List<String> join =
        new ArrayList<>(List.of(tools.linker().toString(), "-r", "-o", object.toString()));
    units.forEach(it -> join.add(it + ".o"));
    run(join, folder.resolve("join.log"));
    run(
        List.of(tools.objcopy().toString(), "--localize-hidden", object.toString()),
        folder.resolve("join.log"));
    return object;
  }

  /** Compiles units until none is left. */
  private static boolean compile(Queue<Path> units) {
    for (Path unit = units.poll(); unit != null; unit = units.poll()) {
      List<String> command = new ArrayList<>(List.of(ClangTools.unpacked().clang().toString()));
      command.addAll(FLAGS);
      command.addAll(List.of(unit.toString(), "-o", unit + ".o"));
      run(command, Path.of(unit + ".log"));
    }
    return true;
  }

  private static void run(List<String> command, Path log) {
    ToolRun tool = ToolRun.run(command, log, NativeBuild.TIMEOUT_MILLIS);
    if (!tool.succeeded()) {
      throw DiagnosticException.resources(
          "runtime-not-built",
          "the library search does not compile: " + NativeBuild.firstErrors(tool.output()),
          "run 'farkas doctor'; the C library's headers may be missing");
    }
  }

  private static Path keep(Path object, Path cached) {
    try {
      Path folder = Files.createDirectories(cached.resolveSibling(""));
      Path partial = Files.createTempFile(folder, "runtime", ".part");
      Files.copy(object, partial, StandardCopyOption.REPLACE_EXISTING);
      return Files.move(partial, cached, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException _) {
      return object; // Without a cache, the next run builds it again.
    }
  }
}
