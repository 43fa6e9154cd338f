package org.farkas.app.project.build;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.DeliveredSuite;
import org.farkas.app.run.ExtraSuite;
import org.farkas.app.run.StoredSuite;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The files with which the Makefile builds for boards. Git ignores them in suites for a host. */
@NullMarked
public final class BoardFiles {
  private BoardFiles() {}

  /** Writes those that a project's output folder lacks. */
  public static void restore(Path out) {
    if (!new CommittedFolder(out).exists()) {
      return;
    }
    List<SuiteBuild> builds =
        Stream.concat(
                DeliveredSuite.in(out).stream()
                    .flatMap(it -> StoredSuite.of(out, it).stream())
                    .filter(it -> it.tests().endsWith(ProjectLayout.TESTS))
                    .map(StoredSuite::build),
                ExtraSuite.in(out).stream().map(ExtraSuite::buildFromTests))
            .sorted(Comparator.comparing(SuiteBuild::program))
            .toList();
    Makefile.boardFiles(builds)
        .forEach(
            (name, text) -> {
              String path = ProjectLayout.TESTS + "/" + name;
              if (!Files.exists(out.resolve(path))) {
                new OutputFolder(out, "", true).store(OutputFile.text(path, text, false));
              }
            });
  }
}
