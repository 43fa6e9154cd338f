package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.job.options.Settings;
import org.farkas.upgrade.RemovedOptions;
import org.jspecify.annotations.NullMarked;

/** Screens the command line and {@code farkas.yaml}, so that commands see only today's options. */
@NullMarked
final class OptionSources {
  private OptionSources() {}

  /** Refuses removed options. The arguments do not include the flags for clang. */
  static void screen(List<String> arguments) {
    RemovedOptions.refuseIn(arguments);
  }

  /** Reads the file that {@link RunConfiguration#find} gives. */
  static Optional<ConfigurationFile> configuration(Settings given, Path path, Optional<Path> root) {
    return RunConfiguration.find(given, path, root).map(RemovedOptions::readConfiguration);
  }
}
