package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.farkas.app.committed.StoredOptions;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Shell;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.driver.HarmlessFlags;
import org.farkas.job.options.Values;
import org.farkas.report.coverage.Printable;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The flags for clang that an output folder stores. Their order matters and many contradict each
 * other, so those of a command line replace them as a whole.
 */
@NullMarked
final class StoredFlags {
  private StoredFlags() {}

  /**
   * The stored flags as they read from the working folder; none if the command line has flags.
   *
   * @throws org.farkas.base.DiagnosticException if one of them can load code or write files
   */
  static List<String> unlessGiven(StoredOptions stored, Session session) {
    if (!session.clangFlags().isEmpty()) {
      return List.of();
    }
    List<String> flags = FlagPaths.rebased(stored.kept().flags(), stored.out(), Path.of(""));
    for (Language language : ClangFlags.languagesFor(flags)) {
      HarmlessFlags.firstOther(flags.stream().filter(language::takesFlag).toList(), language)
          .ifPresent(
              flag -> {
                throw Values.bad(
                    "the suites were generated with %s, which can load code or write files"
                        .formatted(flag),
                    "give all their flags after --, or run farkas generate with --forget flags");
              });
    }
    return flags;
  }

  /** Flags of the command line as a folder stores them. */
  static List<String> asStored(List<String> flags, Path out) {
    return ProjectSources.portable(flags, ProjectFiles.real(Path.of("")), ProjectFiles.real(out));
  }

  /** Tells the user if the command line drops a stored flag. */
  static void noteReplaced(StoredOptions stored, Session session) {
    List<String> before = stored.kept().flags();
    if (!session.clangFlags().isEmpty()
        && !asStored(session.clangFlags(), stored.out()).containsAll(before)) {
      String words =
          FlagPaths.rebased(before, stored.out(), Path.of("")).stream()
              .map(Shell::word)
              .collect(Collectors.joining(" "));
      session
          .console()
          .note(Printable.line("the flags after -- replace the stored ones: " + words));
    }
  }
}
