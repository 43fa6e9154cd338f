package org.farkas.job.board;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.jspecify.annotations.NullMarked;

/** The files {@code runs/coverage/BOARD.json} of an output folder. */
@NullMarked
public final class StoredTraces {
  private StoredTraces() {}

  /** The path of a board's file in the output folder. */
  public static String path(String board) {
    return StoredRuns.path("coverage/" + board);
  }

  public static void write(Path out, BoardTrace trace) {
    new OutputFolder(out, "", true)
        .store(OutputFile.text(path(trace.board()), RecordJson.write(trace), false));
  }

  /** Whether files, named from the real path of the output folder, still have these hashes. */
  public static boolean areCurrent(Map<String, String> hashes, Path out) {
    return hashes.entrySet().stream()
        .allMatch(each -> ContentHash.ofFile(out.resolve(each.getKey())).equals(each.getValue()));
  }

  /** Empty if the file is missing, damaged, or belongs to another run. */
  public static Optional<BoardTrace> read(Path out, BoardRun run) {
    return RecordJson.read(out.resolve(path(run.board())), BoardTrace.class)
        .filter(trace -> trace.format() == BoardTrace.FORMAT)
        .filter(trace -> trace.run().equals(BoardTrace.hashOf(run)));
  }
}
