package org.farkas.app.committed;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.farkas.app.ScratchFolder;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * A copy of an output folder. It lies beside that, because suites name sources by relative paths.
 */
@NullMarked
public final class OutputCopy implements AutoCloseable {
  private static final Set<String> RESULTS =
      Set.of(ModuleReport.FILE_NAME, ResultJson.FILE_NAME, ProjectJson.FILE_NAME);

  private final ScratchFolder folder;

  /**
   * Without results, it is as in a fresh clone, so a job searches for open targets again.
   *
   * @param reading gives an action the folder in today's formats
   */
  public OutputCopy(Path out, boolean withResults, BiConsumer<Path, Consumer<Path>> reading) {
    this(
        out,
        copy ->
            reading.accept(
                out,
                it ->
                    new CommittedFolder(it)
                        .copyTo(copy, file -> withResults || !isResult(it, file))));
  }

  /** A copy with the cached tests, in which each {@code result.json} will be that of a new run. */
  public static OutputCopy withoutVerdicts(Path out) {
    return new OutputCopy(
        out,
        copy ->
            new CommittedFolder(out)
                .copyTo(
                    copy,
                    it ->
                        !it.endsWith(ResultJson.FILE_NAME) && !it.endsWith(ProjectJson.FILE_NAME)));
  }

  private OutputCopy(Path out, Consumer<Path> fill) {
    this.folder = ScratchFolder.createIn(ProjectFiles.real(out).resolveSibling(""));
    try {
      fill.accept(path());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private static boolean isResult(Path out, Path file) {
    return file.startsWith(out.resolve(ResultFolders.MODULES))
        || RESULTS.contains(String.valueOf(file.getFileName()));
  }

  public Path path() {
    return folder.path();
  }

  @Override
  public void close() {
    folder.close();
  }
}
