package org.farkas.app.project.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.FileKind;
import org.jspecify.annotations.NullMarked;

/** Configures a CMake project in a scratch folder to get its compilation database. */
@NullMarked
final class CMakeProject {
  static final String FILE_NAME = "CMakeLists.txt";

  /** The folder of the output that keeps the headers which CMake generates; suites need them. */
  private static final String GENERATED = "generated/cmake";

  private static final long TIMEOUT_MILLIS = 600_000;

  private CMakeProject() {}

  static List<SourceFile> read(
      Path folder, boolean mayBeEmpty, OutputFolder out, Consumer<String> notes) {
    if (Executables.find("cmake").isEmpty()) {
      throw DiagnosticException.resources(
          "cmake-missing",
          "%s needs cmake, which is not installed".formatted(folder.resolve(FILE_NAME)),
          "install it, or give a " + CompilationDatabase.FILE_NAME);
    }
    try (ScratchFolder scratch = ScratchFolder.create()) {
      Path build = ProjectFiles.real(scratch.path()).resolve("build");
      configure(folder, build, mayBeEmpty, scratch.path().resolve("cmake.txt"));
      if (!Files.exists(build.resolve(CompilationDatabase.FILE_NAME))) {
        return List.of();
      }
      keepHeaders(build, _ -> true, GENERATED, out);
      String kept = ProjectFiles.real(out.path()).resolve(GENERATED).toString();
      return CompilationDatabase.read(build.resolve(CompilationDatabase.FILE_NAME), notes).stream()
          .filter(each -> !each.file().startsWith(build))
          .map(
              each ->
                  new SourceFile(
                      each.file(),
                      folder,
                      each.flags().stream()
                          .map(flag -> flag.replace(build.toString(), kept))
                          .toList()))
          .toList();
    }
  }

  private static void configure(Path folder, Path build, boolean mayBeEmpty, Path log) {
    ToolRun cmake =
        ToolRun.run(
            List.of(
                "cmake",
                "-S",
                folder.toString(),
                "-B",
                build.toString(),
                "-Wno-dev",
                "-Wno-deprecated",
                "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON",
                "-DBUILD_TESTING=OFF"),
            log,
            TIMEOUT_MILLIS);
    if (!cmake.succeeded()
        || !(mayBeEmpty || Files.exists(build.resolve(CompilationDatabase.FILE_NAME)))) {
      String said =
          cmake
              .output()
              .lines()
              .dropWhile(line -> !line.contains("CMake Error"))
              .map(String::strip)
              .filter(line -> !line.isEmpty())
              .limit(4)
              .collect(Collectors.joining(" "));
      throw DiagnosticException.user(
          "cmake-failed",
          "cmake can't configure %s: %s"
              .formatted(folder, said.isEmpty() ? "it compiles no file" : said),
          "configure it yourself with -DCMAKE_EXPORT_COMPILE_COMMANDS=ON, and give the "
              + CompilationDatabase.FILE_NAME);
    }
  }

  /** Copies some headers of a build, chosen by their paths in it, into a folder of the output. */
  static void keepHeaders(Path build, Predicate<String> wanted, String folder, OutputFolder out) {
    try (Stream<Path> all = Files.walk(build)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String path = build.relativize(file).toString();
        if (FileKind.isIncluded(path) && !path.contains("CMakeFiles/") && wanted.test(path)) {
          out.store(new OutputFile(folder + "/" + path, Files.readAllBytes(file), false));
        }
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(build, e);
    }
  }
}
