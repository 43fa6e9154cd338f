package org.farkas.job.board;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.BoardRun;
import org.jspecify.annotations.NullMarked;

/** The files {@code runs/BOARD.json} of an output folder. */
@NullMarked
public final class StoredRuns {
  public static final String FOLDER = "runs";

  private StoredRuns() {}

  /** The path of a board's file in the output folder. */
  public static String path(String board) {
    return FOLDER + "/" + board + ".json";
  }

  public static void write(Path out, BoardRun run) {
    new OutputFolder(out, "", true)
        .store(OutputFile.text(path(run.board()), RecordJson.write(run), false));
  }

  /** Empty if the file is missing, damaged or of another format. */
  public static Optional<BoardRun> read(Path out, String board) {
    return RecordJson.read(out.resolve(path(board)), BoardRun.class)
        .filter(run -> run.format() == BoardRun.FORMAT && run.board().equals(board));
  }

  /** All readable runs, in the order of their boards' names. They may be out of date. */
  public static List<BoardRun> all(Path out) {
    return ProjectFiles.entries(out.resolve(FOLDER)).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(".json"))
        .flatMap(name -> read(out, name.substring(0, name.lastIndexOf('.'))).stream())
        .toList();
  }
}
