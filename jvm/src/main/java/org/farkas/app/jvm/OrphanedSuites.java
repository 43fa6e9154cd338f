package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** The committed suites of classes that were renamed or removed. */
@NullMarked
final class OrphanedSuites {
  private final Path out;

  /** The names of the tests by those of the classes. */
  private final SortedMap<String, List<String>> tests = new TreeMap<>();

  OrphanedSuites(JavaCode code, JavaOptions options) {
    this.out = options.out();
    Set<String> classes =
        code.classes().stream().map(JavaCode.Entry::name).collect(Collectors.toSet());
    for (Path folder : ResultFolders.in(out)) {
      String name = String.valueOf(folder.getFileName());
      if (!classes.contains(name) && isOf(code, folder)) {
        tests.put(
            name,
            RecordJson.tree(folder.resolve(ResultJson.FILE_NAME))
                .path("tests")
                .valueStream()
                .filter(test -> !test.path("program").asText().equals("existing"))
                .map(test -> suiteName(name) + "." + test.path("id").asText())
                .toList());
      }
    }
    // In a fresh clone, only the installed suite may be left.
    for (BuiltModule module : code.build().stream().flatMap(it -> it.modules().stream()).toList()) {
      TestFolder folder = new TestFolder(module);
      folder.deletedClasses().stream()
          .filter(name -> options.install() && folder.suiteOf(name).isPresent())
          .forEach(name -> tests.putIfAbsent(name, List.of(suiteName(name))));
    }
  }

  /** Whether a project run of the same path has written a folder, and its source is readable. */
  private static boolean isOf(JavaCode code, Path folder) {
    String path = RecordJson.tree(folder.resolve(StoredClass.FILE_NAME)).path("path").asText();
    Path state = folder.resolve(ClassRun.STATE_FILE);
    String file = RecordJson.tree(state).at("/report/file").asText();
    return Files.exists(state)
        && !path.isEmpty()
        && code.input()
            .path()
            .map(ProjectFiles::real)
            .equals(Optional.of(StoredClass.resolved(path, folder)))
        && code.untested().keySet().stream()
            .noneMatch(it -> code.fromRoot(it).toString().equals(file));
  }

  private static String suiteName(String className) {
    return className.substring(className.lastIndexOf('.') + 1) + "Test";
  }

  List<ModuleReport.Change> dropped() {
    List<ModuleReport.Change> all = new ArrayList<>();
    for (Map.Entry<String, List<String>> each : tests.entrySet()) {
      String reason = "the class " + each.getKey() + " no longer exists";
      each.getValue()
          .forEach(it -> all.add(ModuleReport.Change.dropped(each.getKey(), it, reason)));
    }
    return all;
  }

  /** Deletes their folders in the output. */
  void delete() {
    tests.keySet().forEach(new OutputFolder(out, "", true)::deleteFolder);
  }
}
