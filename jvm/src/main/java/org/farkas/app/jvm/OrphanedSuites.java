package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.ResultFolders;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/** The committed suites of classes that were renamed or removed. */
@NullMarked
final class OrphanedSuites {
  private final OutputFolder out;
  private final SortedMap<String, ClassFiles> suites = new TreeMap<>();
  private final Map<String, TestFolder> installed = new HashMap<>();

  OrphanedSuites(JavaCode code, JavaOptions options) {
    this.out = new OutputFolder(options.out(), "", true);
    Set<String> classes =
        code.classes().stream().map(JavaCode.Entry::name).collect(Collectors.toSet());
    for (Path folder : ResultFolders.in(out.path())) {
      String name = String.valueOf(folder.getFileName());
      if (!classes.contains(name) && isAsked(code, name) && isOf(code, folder)) {
        suites.put(name, ClassFiles.in(folder, name));
      }
    }
    for (BuiltModule module : code.build().stream().flatMap(it -> it.modules().stream()).toList()) {
      TestFolder folder = new TestFolder(module);
      for (String name : options.install() ? deletedClasses(code, folder) : List.<String>of()) {
        folder
            .installed(ClassFiles.in(out.path().resolve(name), name))
            .filter(it -> !it.team().hasText())
            .ifPresent(
                it -> {
                  suites.put(name, it);
                  installed.put(name, folder);
                });
      }
    }
  }

  /** The deleted classes with an installed suite. A filtered run has only those that it names. */
  static List<String> deletedClasses(JavaCode code, TestFolder folder) {
    return folder.deletedClasses().stream()
        .filter(it -> !code.input().isFiltered() || code.input().classNames().contains(it))
        .toList();
  }

  private static boolean isAsked(JavaCode code, String className) {
    return code.input().classNames().isEmpty() || code.input().classNames().contains(className);
  }

  /** Whether a folder holds a suite for code of this run, and its source is readable. */
  private static boolean isOf(JavaCode code, Path folder) {
    String name = String.valueOf(folder.getFileName());
    String file = name.replace('.', '/') + ".java";
    return Stream.of(ClassRun.STATE_FILE, ClassFiles.RECORD)
            .map(folder::resolve)
            .anyMatch(Files::exists)
        && pathsOf(folder, name).anyMatch(it -> isPathOf(code, it))
        && code.untested().keySet().stream().noneMatch(it -> it.endsWith(file));
  }

  /** Where the code of a suite is. In a fresh clone, only the stored commands tell. */
  private static Stream<Path> pathsOf(Path folder, String className) {
    Path subject = folder.resolve(StoredClass.FILE_NAME);
    CommittedFolder committed = new CommittedFolder(folder.resolveSibling(""));
    if (!Files.exists(subject) && committed.exists()) {
      Settings named = new Settings(List.of(new Setting(Options.CLASS, className)));
      return committed.paths(named).stream().map(it -> ProjectFiles.real(Path.of(it)));
    }
    return Stream.of(RecordJson.tree(subject).path("path").asText())
        .filter(it -> !it.isEmpty())
        .map(it -> StoredClass.resolved(it, folder));
  }

  /** Whether it is the path of this run, or a part of that which is now gone. */
  private static boolean isPathOf(JavaCode code, Path path) {
    return code.input()
        .path()
        .map(ProjectFiles::real)
        .filter(it -> path.equals(it) || (path.startsWith(it) && !Files.exists(path)))
        .isPresent();
  }

  /** Gives each suite to the only class without one that has most of the methods which it tests. */
  void follow(List<JavaCode.Entry> classes, Consumer<String> notes) {
    suites.forEach(
        (name, files) -> {
          Set<String> tested =
              files.record(false).sections().stream()
                  .filter(it -> !it.entries().isEmpty())
                  .map(it -> it.function().word())
                  .filter(it -> !name.endsWith(it))
                  .collect(Collectors.toSet());
          List<String> heirs =
              classes.stream()
                  .filter(
                      each ->
                          ClassFiles.in(out.path().resolve(each.name()), each.name())
                                  .files()
                                  .isEmpty()
                              && Optional.ofNullable(installed.get(name))
                                  .filter(it -> Files.exists(it.file(each.name())))
                                  .isEmpty())
                  .filter(
                      each ->
                          2
                                  * each.classPath().read(each.name()).methods.stream()
                                      .map(it -> it.name)
                                      .distinct()
                                      .filter(tested::contains)
                                      .count()
                              > tested.size())
                  .map(JavaCode.Entry::name)
                  .toList();
          if (heirs.size() == 1) {
            files
                .movedTo(heirs.getFirst())
                .outputs()
                .forEach(new OutputFolder(out.path().resolve(heirs.getFirst()), "", true)::store);
            out.deleteFolder(name);
            Optional.ofNullable(installed.get(name)).ifPresent(it -> it.remove(name));
            notes.accept("the tests of %s now belong to %s".formatted(name, heirs.getFirst()));
          }
        });
  }

  /** Deletes the folders whose loss the user accepts, and returns the tests of the others. */
  List<ModuleReport.Change> deleteAccepted(ProjectOptions options, Consumer<String> notes) {
    List<ModuleReport.Change> left = new ArrayList<>();
    suites.forEach(
        (name, files) -> {
          Function<String, ModuleReport.Change> dropped =
              it ->
                  ModuleReport.Change.dropped(
                      name,
                      name.replaceFirst(".*\\.", "") + "Test." + it,
                      "the class " + name + " no longer exists");
          List<ModuleReport.Change> all = files.text(false).tests().stream().map(dropped).toList();
          if (!left.addAll(all.stream().filter(it -> !options.policy().accepts(it)).toList())
              && !left.addAll(
                  files.team().tests().stream()
                      .filter(_ -> !options.force())
                      .map(dropped)
                      .map(ModuleReport.Change::ofEditedTest)
                      .toList())
              && options.writesSuites()) {
            ModuleReport.Change.accepted(name, all).forEach(notes);
            out.deleteFolder(name);
          }
        });
    return left;
  }
}
