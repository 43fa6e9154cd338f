package org.farkas.app.project.existing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.farkas.app.project.scope.FileRoles;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.RecordedFlags;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.BuildCompiler;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** Records which files a build compiles. */
@NullMarked
public final class CompilerLog {
  /** Stands before a shell command whose objects need no optimisation. */
  public static final String QUICK = "FARKAS_QUICK_BUILD=1 ";

  private static final FileTime LONG_AGO = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));

  private final Path calls;
  private final CompilerNames names;

  /** Installs the wrapper in a new folder, also for cross-compilers. */
  public CompilerLog(Path folder) throws IOException {
    this.calls = Files.createDirectories(folder.resolve("calls"));
    List<String> flags =
        List.of(
            SupportProgram.define("LOG_FOLDER", folder),
            SupportProgram.define("REAL_PATH", CompilerNames.PATH));
    Path wrapper = SupportProgram.build(CompilerLog.class, "wrapper", flags, folder);
    this.names = new CompilerNames(wrapper, folder.resolve("bin"), BuildCompiler::isUsualName);
    Path real = Files.createDirectory(folder.resolve("real"));
    for (Map.Entry<String, Path> each : names.compilers.entrySet()) {
      Files.createSymbolicLink(real.resolve(each.getKey()), each.getValue());
    }
  }

  /** What the build needs in its environment. */
  public Map<String, String> environment() {
    return names.environment;
  }

  /** Makes a build compile the files of a copy again, even if the user has built them. */
  public static void outdateObjects(Path copy) throws IOException {
    FileTime now = FileTime.from(Instant.now());
    for (Path file : ProjectFiles.below(copy, "")) {
      if (Files.isSymbolicLink(file)) {
        continue;
      }
      if (FileKind.SOURCE.has(file)) {
        Files.setLastModifiedTime(file, now);
      } else if (file.toString().endsWith(".o")) {
        Files.setLastModifiedTime(file, LONG_AGO); // its source may have any name
      }
    }
  }

  /** Returns the compilations since the last call, in an order that does not depend on timing. */
  public List<SourceFile> take() throws IOException {
    List<CompilerCall> all = new ArrayList<>();
    for (Path file : ProjectFiles.below(calls, "")) {
      try {
        names.call(Files.readAllBytes(file)).ifPresent(all::add);
      } catch (DiagnosticException e) {
        DebugLog.failure("the build has deleted a response file", e);
      }
      Files.delete(file);
    }
    all.sort(Comparator.comparing(call -> call.directory() + " " + call.words()));
    Map<Path, BuildTarget> linked = new HashMap<>();
    for (CompilerCall call : all) {
      if (call.links()) {
        call.inputs()
            .forEach(
                input ->
                    linked.merge(
                        resolved(call, input),
                        target(call),
                        (one, other) -> one.isProduct() ? one : other));
      }
    }
    List<SourceFile> files = new ArrayList<>();
    for (CompilerCall call : all) {
      List<String> sources = new ArrayList<>(call.sources());
      sources.addAll(CompiledInputs.besideSources(call, calls.resolveSibling("probe.log")));
      for (String source : sources) {
        Path file = ProjectFiles.real(call.directory().resolve(source));
        String object =
            call.output().orElse(new File(source).getName().replaceFirst("[^.]*$", "o"));

        BuildTarget target =
            call.links()
                ? target(call)
                : Objects.requireNonNullElseGet(
                    linked.get(resolved(call, object)),
                    () -> unlinked(file, resolved(call, object)));
        files.add(
            FileKind.SOURCE.has(Path.of(source))
                ? RecordedFlags.ofCommand(call.words(), call.directory(), file, target)
                : new SourceFile(file, call.directory(), List.of(), target));
      }
    }
    return files;
  }

  /**
   * An object that no command links goes into an archive, unless its program has failed to compile.
   */
  private static BuildTarget unlinked(Path source, Path object) {
    return !Files.exists(object) && FileRoles.isEntry(source)
        ? BuildTarget.ofProgram(String.valueOf(source.getFileName()))
        : new BuildTarget("", BuildTarget.Kind.LIBRARY);
  }

  private static Path resolved(CompilerCall call, String path) {
    return call.directory().resolve(path).normalize();
  }

  private static BuildTarget target(CompilerCall link) {
    String name = new File(link.output().orElse("a.out")).getName();
    return link.has("-?-shared")
        ? new BuildTarget(name, BuildTarget.Kind.LIBRARY)
        : BuildTarget.ofProgram(name);
  }
}
