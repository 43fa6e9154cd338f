package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.job.options.Options;
import org.jspecify.annotations.NullMarked;

/**
 * Stores {@code --strict-checks off} in a C or C++ folder that release 4be7d481 has started. Its
 * committed {@code farkas_test.h} lacks what tests with strict checks would call.
 */
@NullMarked
final class BasicChecks implements Step {
  /** Release ba59f508 wrote this member of the stored options, with true for a new folder. */
  static final String DEFAULT_MEMBER = "strictChecks";

  @Override
  public boolean isNeeded(Path out) {
    JsonNode stored = FolderFormat.COMMITTED.read(out);
    return FolderFormat.COMMITTED.isOld(out)
        && !stored.path(DEFAULT_MEMBER).asBoolean()
        && stored.path("options").isObject()
        && !stored.path("options").has(Options.STRICT_CHECKS.name())
        && Files.isDirectory(out.resolve("tests"))
        && !ChosenOptions.of(out).has(Options.STRICT_CHECKS);
  }

  @Override
  public void convert(OldFolder folder) {
    ObjectNode stored = (ObjectNode) FolderFormat.COMMITTED.read(folder.out());
    stored.withObjectProperty("options").putArray(Options.STRICT_CHECKS.name()).add("off");
    folder.rewrite(folder.out().resolve(FolderFormat.COMMITTED.file()), stored);
    folder.announce(
        ("%s now stores --strict-checks off, so that new tests are like its present ones; to"
                + " change that, delete its tests/farkas_test.h and run farkas generate with"
                + " --forget strict-checks")
            .formatted(folder.out()));
  }
}
