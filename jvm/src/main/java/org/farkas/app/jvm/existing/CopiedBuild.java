package org.farkas.app.jvm.existing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.existing.TreeCopy;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.ModuleFolder;
import org.farkas.app.jvm.builds.TestCommand;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** Builds a module in a copy of its project, so that the user's tree stays as it is. */
@NullMarked
final class CopiedBuild {
  /** Gradle and Maven keep absolute paths there, which lead to the original. */
  private static final Set<String> BUILD_STATES = Set.of(".gradle", "maven-status");

  private final ModuleFolder module;
  private final Path root;
  private final Path copy;

  private CopiedBuild(ModuleFolder module, Path scratch) {
    this.module = module;
    this.root = module.root();
    this.copy =
        ProjectFiles.real(scratch).resolve("tree").resolve(String.valueOf(root.getFileName()));
  }

  /**
   * The result names the user's sources, and the class folders of the copy.
   *
   * @param out the output folder, which is not copied
   */
  static JavaBuild of(
      ModuleFolder module, Path scratch, Path out, Path log, Consumer<String> notes) {
    return new CopiedBuild(module, scratch).build(scratch, out, log, notes);
  }

  private JavaBuild build(Path scratch, Path out, Path log, Consumer<String> notes) {
    TreeCopy.copy(root, copy, Set.of(ProjectFiles.real(out), ProjectFiles.real(scratch)));
    Path folder = copy.resolve(root.relativize(ProjectFiles.real(module.path())));
    JavaBuild built;
    try {
      prepare(copy);
      built = new ModuleFolder(module.tool(), folder).build(scratch, log, notes);
    } catch (IOException e) {
      throw failure(scratch, e);
    } catch (DiagnosticException e) {
      Diagnostic inCopy = e.diagnostic();
      UnaryOperator<String> shown = text -> text.replace(copy.toString(), root.toString());
      throw new DiagnosticException(
          Diagnostic.of(
              inCopy.category(),
              inCopy.code(),
              shown.apply(inCopy.message()),
              shown.apply(inCopy.advice())));
    }
    Map<Path, String> untested = new LinkedHashMap<>();
    built.untested().forEach((source, reason) -> untested.put(original(source), reason));
    return new JavaBuild(
        built.tool(),
        built.modules().stream().map(this::original).toList(),
        untested,
        built.format(),
        new TestCommand(root, built.tests().words(), built.tests().environment()));
  }

  private BuiltModule original(BuiltModule built) {
    return new BuiltModule(
        built.name(),
        built.classFolders(),
        built.classPath(),
        built.compileClassPath(),
        built.sources().stream().map(this::original).toList(),
        original(built.testFolder()),
        built.javaHome(),
        built.junitPlatform(),
        built.settings());
  }

  private Path original(Path file) {
    return file.startsWith(copy) ? module.named(root.resolve(copy.relativize(file))) : file;
  }

  /** Removes from a copy the state of earlier builds, and the suites that Farkas has installed. */
  static void prepare(Path copy) throws IOException {
    Set<String> suites = new HashSet<>();
    for (Path each : TestFolder.suitesBelow(copy)) {
      suites.add(stem(each));
      Files.delete(each);
    }
    List<Path> stale;
    try (Stream<Path> all = Files.walk(copy)) {
      stale =
          all.filter(
                  each ->
                      isState(copy.relativize(each))
                          || (each.toString().endsWith(".class") && suites.contains(stem(each))))
              .toList();
    }
    for (Path each : stale.reversed()) {
      Files.delete(each);
    }
  }

  private static boolean isState(Path relative) {
    return IntStream.range(0, relative.getNameCount())
        .anyMatch(i -> BUILD_STATES.contains(relative.getName(i).toString()));
  }

  private static String stem(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("[$.].*", "");
  }

  static DiagnosticException failure(Path scratch, IOException cause) {
    return FullDisk.caused(cause, scratch)
        ? FullDisk.failure(scratch, FullDisk.SCRATCH_ADVICE, cause)
        : DiagnosticException.resources(
            "scratch-not-writable",
            "can't use the temporary files in %s: %s".formatted(scratch, cause.getMessage()),
            FullDisk.SCRATCH_ADVICE);
  }
}
