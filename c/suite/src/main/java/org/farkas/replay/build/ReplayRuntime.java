package org.farkas.replay.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.NativeLibraries;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;

/**
 * The C run-time that every native build links: compiled once per compiler and target and kept in
 * the cache folder.
 */
public final class ReplayRuntime {
  /** The file whose local symbols are the run-time's. */
  public static final String SOURCE_FILE = "runtime.c";

  /** What puts emitted test programs into the container while they are tried. */
  public static final String TRIAL_FILE = "trial.c";

  /** Likewise, where a test framework runs them. */
  public static final String FRAMEWORK_TRIAL_FILE = "trial_framework.c";

  private static final List<String> FILES =
      List.of(
          SOURCE_FILE,
          TRIAL_FILE,
          FRAMEWORK_TRIAL_FILE,
          "kernel.h",
          "shared.h",
          "trace.h",
          "distances.h",
          "batch.h",
          "coverage.h",
          "image.h",
          "mutations.h",
          "finds.h",
          "states.h",
          "fuzzer.h",
          "container.h",
          "refusals.h",
          "folder.h",
          "child.h",
          "library.h",
          "heap.h",
          "sanitizer.h",
          "interceptors.h",
          "objects.h",
          "recording.h",
          "observer.h",
          "stubs.h",
          "streams.h",
          "scripts.h",
          "server.h");

  private static final List<String> FLAGS =
      List.of(
          "-std=gnu11",
          "-O1",
          "-w",
          "-ffreestanding",
          "-funwind-tables",
          "-fno-stack-protector",
          "-fno-pic",
          "-fno-pie",
          "-c");

  private static final Pattern WRAPPER =
      Pattern.compile(
          "\\b__wrap_(\\w+)\\(|^FARKAS_(?:PRINT|PRINT_LIST|CHARACTER)\\((\\w+),",
          Pattern.MULTILINE);

  private static final Map<String, String> SOURCES = sources();

  /** Of the text of all source files. */
  static final String HASH = new ContentHash().add(List.copyOf(SOURCES.values())).toString();

  /**
   * Functions of the C library that the run-time replaces by {@code --wrap}: its {@code __wrap_}s.
   */
  public static final List<String> WRAPPED = wrapped();

  private ReplayRuntime() {}

  private static List<String> wrapped() {
    SortedSet<String> names = new TreeSet<>();
    for (String text : SOURCES.values()) {
      Matcher matcher = WRAPPER.matcher(text);
      while (matcher.find()) {
        names.add(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
      }
    }
    return List.copyOf(names);
  }

  /** The text of all source files, by name. */
  private static Map<String, String> sources() {
    Map<String, String> sources = new LinkedHashMap<>();
    for (String file : FILES) {
      sources.put(
          file,
          Resources.find(ReplayRuntime.class, file)
              .orElseThrow(
                  () ->
                      DiagnosticException.internal(
                          "runtime-missing", "this build does not include " + file)));
    }
    return sources;
  }

  /**
   * Returns the object file, compiling it if it is not in the cache.
   *
   * @param mainFile one of the run-time's main files
   * @param targetFlags flags that choose the processor or its conventions
   * @param scratch used for the compiler's output, and for everything if the cache can't be written
   */
  public static Path object(String mainFile, Path clang, List<String> targetFlags, Path scratch) {
    return object(
        SOURCES,
        mainFile,
        clang,
        Stream.concat(targetFlags.stream(), FLAGS.stream()).toList(),
        scratch);
  }

  /** The same for another run-time, whose texts are given by their names. */
  public static Path object(
      Map<String, String> sources, String mainFile, Path clang, List<String> flags, Path scratch) {
    ContentHash hash =
        new ContentHash()
            .add(mainFile)
            .add(flags)
            .add(clang.toString())
            .add(List.copyOf(sources.values()));
    Path cached = NativeLibraries.cacheDirectory().resolve("replay").resolve(hash + ".o");
    if (Files.isRegularFile(cached)) {
      return cached;
    }
    try {
      Path folder = Files.createTempDirectory(scratch, "runtime");
      for (Map.Entry<String, String> source : sources.entrySet()) {
        Files.writeString(folder.resolve(source.getKey()), source.getValue());
      }
      Path object = folder.resolve("runtime.o");
      List<String> command = new ArrayList<>(List.of(clang.toString()));
      command.addAll(flags);
      command.addAll(List.of(folder.resolve(mainFile).toString(), "-o", object.toString()));
      ToolRun compiler =
          ToolRun.run(command, folder.resolve("output.txt"), NativeBuild.TIMEOUT_MILLIS);
      if (!compiler.succeeded()) {
        throw DiagnosticException.resources(
            "runtime-not-built",
            "the replay run-time does not compile: " + NativeBuild.firstErrors(compiler.output()),
            "run 'farkas doctor'; the C library's headers may be missing");
      }
      return keep(object, cached);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  private static Path keep(Path object, Path cached) {
    try {
      Files.createDirectories(cached.getParent());
      Path partial = Files.createTempFile(cached.getParent(), "runtime", ".part");
      Files.copy(object, partial, StandardCopyOption.REPLACE_EXISTING);
      return Files.move(partial, cached, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException _) {
      return object; // no cache, only slower
    }
  }
}
