package org.farkas.app.project.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** Keeps the headers of a build that is about to be deleted, because suites need them. */
@NullMarked
public final class GeneratedHeaders {
  /** Git stores no empty folder. */
  private static final String PLACEHOLDER = "farkas-folder.txt";

  private static final String PLACEHOLDER_TEXT =
      "The compiler needs this folder to find a generated header by a path with \"..\".\n";

  private final Path build;
  private final Path kept;
  private final SplitTree tree;

  private GeneratedHeaders(Path build, Path home, Path kept) {
    this.build = build;
    this.kept = kept;
    this.tree = new SplitTree(home, kept);
  }

  /**
   * Copies the headers of a build, and its other files that the project includes, into a folder of
   * the output.
   *
   * @param wanted chooses them by their paths in the build
   */
  public static GeneratedHeaders keep(
      Path build, Path home, Predicate<String> wanted, String folder, OutputFolder out) {
    List<Path> code = code(home, ProjectFiles.real(out.path()));
    Set<String> includes =
        code.stream()
            .flatMap(it -> GeneratedSources.includes(it).stream())
            .collect(Collectors.toSet());
    Set<String> named = fileNames(includes);
    Set<Path> stored = new HashSet<>();
    try (Stream<Path> all = Files.walk(build)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String path = build.relativize(file).toString();
        if ((FileKind.isIncluded(path) || named.contains(String.valueOf(file.getFileName())))
            && !path.contains("CMakeFiles/")
            && wanted.test(path)) {
          out.store(new OutputFile(folder + "/" + path, Files.readAllBytes(file), false));
          stored.add(Path.of(path));
        }
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(build, e);
    }
    for (Path each : passedFolders(code.stream().map(home::relativize), includes, stored)) {
      out.store(OutputFile.text(folder + "/" + each + "/" + PLACEHOLDER, PLACEHOLDER_TEXT, false));
    }
    return new GeneratedHeaders(build, home, ProjectFiles.real(out.path()).resolve(folder));
  }

  /** The same for a copy of the project in which a build has run. */
  public static GeneratedHeaders ofCopy(Path copy, Path home, OutputFolder out) {
    return keep(copy, home, file -> !Files.exists(home.resolve(file)), "generated/build", out);
  }

  /** Flags with absolute paths, with the kept folder in place of the build's. */
  public List<String> inKept(List<String> flags) {
    return flags.stream().map(flag -> flag.replace(build.toString(), kept.toString())).toList();
  }

  /**
   * Flags with absolute paths into a copy, as they read for the project.
   *
   * @param file from the root
   */
  public List<String> inProject(Path file, List<String> flags, Path home) {
    List<String> all = new ArrayList<>();
    flags.forEach(flag -> all.add(moved(flag, home)));
    Stream<Path> searched =
        new ModuleSource("", file, flags)
            .joinedFlags("-I").stream().map(flag -> Path.of(flag.substring(2)).normalize());
    Stream.concat(Stream.of(build.resolve(file).resolveSibling("")), searched)
        .filter(folder -> folder.startsWith(build))
        .map(folder -> kept.resolve(build.relativize(folder)))
        .filter(folder -> Files.isDirectory(folder) && !all.contains("-I" + folder))
        .distinct()
        .forEach(folder -> all.add("-I" + folder));
    if (!Files.isDirectory(kept)) {
      return all;
    }
    List<String> built =
        flags.stream().map(flag -> flag.replace(build.toString(), home.toString())).toList();
    return tree.completed(home.resolve(file), built, all);
  }

  /** A path into the copy becomes the project's, or the kept one if only the build has made it. */
  private String moved(String flag, Path home) {
    int at = flag.indexOf(build + "/");
    String path = at < 0 ? "" : flag.substring(at + build.toString().length() + 1);
    boolean generated = !Files.exists(home.resolve(path)) && Files.exists(kept.resolve(path));
    return flag.replace(build.toString(), (generated ? kept : home).toString());
  }

  /** The folders without a kept header from which an include reaches one through {@code ..}. */
  private static List<Path> passedFolders(
      Stream<Path> code, Set<String> includes, Set<Path> headers) {
    List<String> upwards = includes.stream().filter(it -> it.startsWith("../")).toList();
    return code.flatMap(it -> Stream.iterate(it.getParent(), Objects::nonNull, Path::getParent))
        .distinct()
        .filter(
            it ->
                upwards.stream().map(it::resolve).map(Path::normalize).anyMatch(headers::contains))
        .filter(it -> headers.stream().noneMatch(header -> header.startsWith(it)))
        .toList();
  }

  /** The sources and headers of a project. */
  private static List<Path> code(Path home, Path out) {
    return ProjectFiles.below(home, "").stream()
        .filter(
            it ->
                !it.startsWith(out)
                    && (FileKind.SOURCE.has(it) || FileKind.isIncluded(it.toString())))
        .toList();
  }

  /** The file names in includes. One without a suffix could also be a program. */
  private static Set<String> fileNames(Set<String> includes) {
    return includes.stream()
        .map(it -> it.substring(it.lastIndexOf('/') + 1))
        .filter(it -> it.contains("."))
        .collect(Collectors.toSet());
  }
}
