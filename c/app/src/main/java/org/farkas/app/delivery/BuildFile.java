package org.farkas.app.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Optional;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The file in which the folder of one function keeps the build of its suite. */
@NullMarked
public final class BuildFile {
  static final String NAME = "build.json";

  private BuildFile() {}

  public static OutputFile of(SuiteBuild build) {
    return OutputFile.text(NAME, RecordJson.write(build), false);
  }

  /** Empty if the file is damaged, or the folder is older than such files. */
  public static Optional<SuiteBuild> read(Path folder) {
    JsonNode build = RecordJson.tree(folder.resolve(NAME));
    if (build instanceof ObjectNode members) {
      members.putIfAbsent("compiler", members.textNode("")); // older files lack it
    }
    return RecordJson.read(build, SuiteBuild.class);
  }
}
