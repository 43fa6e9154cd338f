package org.farkas.app.questions;

import java.nio.file.Path;
import java.util.Set;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * A copy of an output folder. It lies beside that, because suites name sources by relative paths.
 */
@NullMarked
final class OutputCopy implements AutoCloseable {
  private static final Set<String> RESULTS =
      Set.of(ModuleReport.FILE_NAME, ResultJson.FILE_NAME, ProjectJson.FILE_NAME);

  private final ScratchFolder folder;

  /** Without results, it is as in a fresh clone, so a job searches for open targets again. */
  OutputCopy(Path out, boolean withResults, Jobs jobs) {
    this.folder = ScratchFolder.createIn(out.resolveSibling(""));
    try {
      jobs.read(
          out,
          it -> new CommittedFolder(it).copyTo(path(), file -> withResults || !isResult(it, file)));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private static boolean isResult(Path out, Path file) {
    return file.startsWith(out.resolve(ResultFolders.MODULES))
        || RESULTS.contains(String.valueOf(file.getFileName()));
  }

  Path path() {
    return folder.path();
  }

  @Override
  public void close() {
    folder.close();
  }
}
