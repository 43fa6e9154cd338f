package org.farkas.app.jvm.existing;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.ModuleFolder;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.ProjectOptions;
import org.jspecify.annotations.NullMarked;

/** Compiles the classes whose coverage is measured. */
@NullMarked
public final class MeasuredBuild {
  private static final String LOG = "existing/build.log";

  private MeasuredBuild() {}

  /**
   * Builds a module; in a copy if the run only measures.
   *
   * @throws DiagnosticException which names the log, if the build fails
   */
  public static JavaBuild of(
      ModuleFolder module, Path scratch, ProjectOptions project, Consumer<String> notes) {
    Path log = project.out().resolve(LOG);
    new OutputFolder(project.out(), "", true).store(OutputFile.text(LOG, "", false));
    try {
      return project.onlyMeasures()
          ? CopiedBuild.of(module, scratch, project.out(), log, notes)
          : module.build(scratch, log, notes);
    } catch (DiagnosticException e) {
      Diagnostic failure = e.diagnostic();
      throw log.toFile().length() == 0
          ? e
          : new DiagnosticException(
              Diagnostic.of(
                  failure.category(),
                  failure.code(),
                  failure.message() + "; its output is in " + log,
                  failure.advice()));
    }
  }
}
