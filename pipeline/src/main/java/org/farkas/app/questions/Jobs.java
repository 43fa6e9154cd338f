package org.farkas.app.questions;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.app.report.ReportJob;
import org.farkas.job.options.Settings;
import org.farkas.model.Mutant;
import org.farkas.report.DiffReport;
import org.jspecify.annotations.NullMarked;

/** The commands that answer questions. They work on a given output folder, and print nothing. */
@NullMarked
public interface Jobs {
  /** Runs {@code check}, or {@code generate} if the settings allow searches. */
  void run(Path out, Settings settings);

  /** Gives a reader an output folder in today's formats, and changes no committed file. */
  void read(Path out, Consumer<Path> reader);

  ReportJob reports(Path out);

  /** Of some mutants of a C or C++ file, those that a suite of the folder kills. */
  List<Mutant> kills(Path out, String suite, Path file, Predicate<Mutant> wanted);

  DiffReport diff(String old, List<String> functions, Path out, Settings settings);
}
