package org.farkas.upgrade.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.RunRecord;
import org.farkas.app.jvm.StoredClass;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Options;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.ResultFolders;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.run.JUnit;
import org.farkas.report.json.ProjectJson;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the commands of earlier runs of single classes, so that {@code farkas check} finds their
 * code. Such a run has stored its path and its options only in {@code subject.json}.
 */
@NullMarked
final class ClassCommands implements Step {
  /** A class with the real paths of its libraries, and of the file or folder that holds it. */
  private record OldClass(StoredClass stored, Path path, List<Path> classPath) {
    static Optional<OldClass> in(Path folder) {
      return RecordJson.read(folder.resolve(StoredClass.FILE_NAME), StoredClass.class)
          .flatMap(
              stored -> {
                List<Path> classPath =
                    stored.classPath().stream()
                        .map(it -> StoredClass.resolved(it, folder))
                        .toList();
                return (stored.path().isEmpty()
                        ? container(stored.className(), classPath)
                        : Optional.of(StoredClass.resolved(stored.path(), folder)))
                    .map(path -> new OldClass(stored, path, classPath));
              });
    }

    private static Optional<Path> container(String className, List<Path> entries) {
      try (ClassPath classPath = new ClassPath(entries.stream().filter(Files::exists).toList())) {
        return classPath.entryOf(className);
      }
    }
  }

  private static List<RunRecord> stored(Path out) {
    CommittedFolder folder = new CommittedFolder(out);
    return folder.exists() ? folder.command().commands() : List.of();
  }

  /**
   * The commands to add. A folder of a project run has its own, and a class whose code is gone
   * would make every later command fail.
   */
  private static List<RunRecord> missing(Path out) {
    if (Files.exists(out.resolve(ProjectJson.FILE_NAME))) {
      return List.of();
    }
    Path real = ProjectFiles.real(out);
    return ResultFolders.in(out).stream()
        .filter(SuiteRecords::isOfSingleClass)
        .flatMap(it -> OldClass.in(it).stream())
        .filter(it -> Files.exists(it.path()))
        .filter(
            it ->
                stored(out).stream()
                    .noneMatch(
                        command -> real.resolve(command.path()).normalize().equals(it.path())))
        .collect(Collectors.groupingBy(OldClass::path, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(it -> command(it, real))
        .toList();
  }

  /** The command for the classes of one path. It has only the options that are no defaults. */
  private static RunRecord command(List<OldClass> classes, Path out) {
    Map<String, List<String>> options = new TreeMap<>();
    options.put(Options.CLASS.name(), classes.stream().map(it -> it.stored().className()).toList());
    options.put(
        Options.CLASS_PATH.name(),
        classes.stream()
            .flatMap(it -> it.classPath().stream())
            .distinct()
            .map(it -> (it.startsWith(out.resolveSibling("")) ? out.relativize(it) : it).toString())
            .toList());
    String criterion =
        classes.stream()
            .flatMap(it -> Stream.of(it.stored().criterion().split(",", -1)))
            .distinct()
            .collect(Collectors.joining(","));
    options.put(
        Options.CRITERION.name(), criterion.equals("branch") ? List.of() : List.of(criterion));
    List<String> frameworks =
        classes.stream().map(it -> it.stored().framework()).distinct().toList();
    if (frameworks.size() == 1 && !frameworks.contains(JUnit.JUNIT5.flag())) {
      options.put(Options.FRAMEWORK.name(), frameworks);
    }
    options.values().removeIf(List::isEmpty);
    String path = out.relativize(classes.getFirst().path()).toString();
    return new RunRecord(RunRecord.FORMAT, path, options, List.of(), Map.of(), List.of());
  }

  @Override
  public boolean isNeeded(Path out) {
    return !missing(out).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    List<RunRecord> all = new ArrayList<>(stored(folder.out()));
    all.addAll(missing(folder.out()));
    folder.store(
        folder.out().resolve(Manifest.OPTIONS_FILE),
        RecordJson.write(all.getFirst().withOtherFiles(all.subList(1, all.size()))));
  }
}
