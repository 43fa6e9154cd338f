package org.farkas.job;

import java.util.List;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.report.Outline;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** Renders a finished unit as files. The pipeline stores the files of all writers together. */
@NullMarked
@FunctionalInterface
public interface ResultWriter {
  /** What every run writes: the suite, the certificates, {@code result.json} and its outline. */
  List<ResultWriter> STANDARD =
      List.of(UnitResult::suite, UnitResult::certificates, ResultWriter::json);

  /** The files, with paths relative to the unit's folder. */
  List<OutputFile> files(UnitResult result);

  private static List<OutputFile> json(UnitResult result) {
    return List.of(
        OutputFile.text(ResultJson.FILE_NAME, ResultJson.write(result.report()), true),
        OutputFile.text(Outline.FILE_NAME, RecordJson.write(result.outline()), false));
  }
}
