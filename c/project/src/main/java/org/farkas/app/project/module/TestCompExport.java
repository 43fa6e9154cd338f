package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.app.delivery.TestCompArchive;
import org.farkas.app.delivery.TestCompSuite;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * The Test-Comp suites of the chosen functions of a module. They are made from the tests that the
 * ordinary suite has just tried, so they need no trial of their own.
 *
 * @param files by function, with paths from its folder
 * @param delivered the ordinary suite, with remarks that say which tests these suites hold
 */
@NullMarked
record TestCompExport(Map<String, List<OutputFile>> files, Delivered delivered) {
  static TestCompExport of(
      OpenModule module, EmissionRequest tried, SuitePlan plan, Delivered ordinary) {
    TestCompSuite writer =
        new TestCompSuite(
            module.options.general().criterion().name(),
            module.layout.root().resolve(module.paths.file()));
    Map<String, List<OutputFile>> files = new LinkedHashMap<>();
    Delivered all = ordinary;
    for (String function : module.chosen.searched()) {
      Delivered own = writer.of(tried, function, plan, all.remarks());
      files.put(function, own.files());
      all =
          new Delivered(all.files(), own.remarks(), all.problem().or(own::problem), all.mutants());
    }
    return new TestCompExport(files, all);
  }

  /** Replaces the suites of an earlier run, and returns the archives. */
  List<Path> write(OpenModule module) {
    OutputFolder out = module.layout.out();
    List<Path> archives = new ArrayList<>();
    files.forEach(
        (function, own) -> {
          String folder = ProjectLayout.function(module.name, function) + "/";
          out.deleteFolder(folder + TestCompArchive.FOLDER);
          out.delete(folder + TestCompArchive.NAME);
          out.store(
              own.stream()
                  .map(it -> new OutputFile(folder + it.path(), it.content(), it.forUser()))
                  .toList());
          if (!own.isEmpty()) {
            archives.add(out.path().resolve(folder + TestCompArchive.NAME));
          }
        });
    return archives;
  }
}
