package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.farkas.base.Budget;
import org.farkas.base.OwnedFiles;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.job.UserInterface;
import org.farkas.job.output.Manifest;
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

  /** Writes a file of a function or class, and enters it in the manifest beside it. */
  public void storeInUnit(Path file, String text) {
    Path unit = file.resolveSibling("");
    new OutputFolder(unit, manifestBeside(file).path("unit").asText(), true)
        .update(List.of(OutputFile.text(String.valueOf(file.getFileName()), text, false)));
  }

  /** Replaces a JSON file that the caller has read, and has identified as one of Farkas. */
  public void rewrite(Path file, JsonNode content) {
    String text = JsonText.of(json -> RecordJson.write(json, content));
    if (manifestBeside(file).path("files").has(String.valueOf(file.getFileName()))) {
      storeInUnit(file, text);
      return;
    }
    try {
      OwnedFiles.rewrite(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw files().notWritable(e);
    }
  }

  private static JsonNode manifestBeside(Path file) {
    return RecordJson.tree(file.resolveSibling(Manifest.FILE_NAME));
  }

  /** Tells the user of a lasting change. A copy has none. */
  public void announce(String change) {
    if (!isCopy) {
      user.note(change);
    }
  }
}
