package org.farkas.upgrade;

import java.nio.file.Path;
import java.util.Optional;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;

/** Finds the options that the user has chosen for an output folder, in it or in farkas.yaml. */
@NullMarked
final class ChosenOptions {
  private ChosenOptions() {}

  /** A file that cannot be read has none. The command that needs it reports why. */
  static Settings of(Path out) {
    CommittedFolder folder = new CommittedFolder(out);
    Settings stored = Settings.NONE;
    try {
      Path project = Path.of(".");
      if (folder.exists()) {
        project = Path.of(folder.paths().getFirst());
        stored = folder.settingsOfAllCode(project);
      }
      return RunConfiguration.find(stored, project, Optional.empty())
          .map(RemovedOptions::readConfiguration)
          .map(ConfigurationFile::top)
          .orElse(Settings.NONE)
          .overriddenBy(stored);
    } catch (DiagnosticException e) {
      DebugLog.failure("the options of " + out, e);
      return stored;
    }
  }
}
