package org.farkas.cli;

import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** A command of the program, such as {@code generate}. */
@Command(sortOptions = false, mixinStandardHelpOptions = true)
@NullMarked
abstract class Subcommand {
  final Session session;

  Subcommand(Session session) {
    this.session = session;
  }

  /** Runs it with the options that were parsed into its fields. */
  abstract ExitStatus call();
}
