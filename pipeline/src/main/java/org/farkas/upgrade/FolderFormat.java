package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.LastRun;
import org.farkas.app.committed.RunRecord;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.Manifest;
import org.jspecify.annotations.NullMarked;

/**
 * The format numbers of an output folder. That of the stored options stands for all committed
 * files, and that of the last run for the results. Raising them is the last step of a conversion.
 */
@NullMarked
final class FolderFormat implements Step {
  static final Stamp COMMITTED = new Stamp(Manifest.OPTIONS_FILE, "");
  static final Stamp RESULTS = new Stamp(LastRun.FILE_NAME, "/given");

  /** A file that holds a {@link RunRecord} at a JSON pointer. */
  record Stamp(String file, String pointer) {
    JsonNode read(Path out) {
      return RecordJson.tree(out.resolve(file));
    }

    /** A damaged file is not old. The command that reads it reports the damage. */
    boolean isOld(Path out) {
      JsonNode format = read(out).at(pointer).path("format");
      return format.isInt() && format.asInt() < RunRecord.FORMAT;
    }
  }

  /**
   * Whether no step need look at the folder. A fresh clone has no last run, and a merge may bring
   * in old records, so steps look in both cases.
   */
  static boolean isCurrent(Path out) {
    return Files.exists(out.resolve(RESULTS.file()))
        && Files.exists(out.resolve(COMMITTED.file()))
        && !new FolderFormat().isNeeded(out)
        && !new CommittedFolder(out).hasOutdatedResults();
  }

  @Override
  public boolean isNeeded(Path out) {
    return RESULTS.isOld(out) || COMMITTED.isOld(out);
  }

  @Override
  public void convert(OldFolder folder) {
    for (Stamp stamp : List.of(RESULTS, COMMITTED)) {
      if (stamp.isOld(folder.out())) {
        JsonNode root = stamp.read(folder.out());
        ObjectNode run = (ObjectNode) root.at(stamp.pointer());
        run.put("format", RunRecord.FORMAT).remove(BasicChecks.DEFAULT_MEMBER);
        folder.rewrite(folder.out().resolve(stamp.file()), root);
      }
    }
  }
}
