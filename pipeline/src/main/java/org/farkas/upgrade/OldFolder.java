package org.farkas.upgrade;

import java.nio.file.Path;
import org.farkas.base.Budget;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * An output folder during its conversion.
 *
 * @param out the folder to change. A copy lies beside the original, so relative paths hold in both.
 * @param isCopy whether it is a temporary copy, for a command that changes no committed file
 * @param budget cancelled when the user interrupts
 */
@NullMarked
public record OldFolder(Path out, boolean isCopy, UserInterface user, Budget budget) {
  /** Writes and deletes the files of Farkas in the folder, each at once or not at all. */
  public OutputFolder files() {
    return new OutputFolder(out, "", true);
  }

  /** Writes a file of the folder, given by its whole path. */
  public void store(Path file, String text) {
    files().store(OutputFile.text(out.relativize(file).toString(), text, false));
  }

  /** Tells the user of a lasting change. A copy has none. */
  public void announce(String change) {
    if (!isCopy) {
      user.note(change);
    }
  }
}
