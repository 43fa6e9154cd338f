package org.farkas.job.existing;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.jspecify.annotations.NullMarked;

/**
 * How the project's own tests are measured.
 *
 * @param commands for the shell; empty for the usual command of the project's build system
 * @param runs whether any command runs; if not, only the merged results count
 * @param merged the output folders of earlier measurements
 * @param timeoutMillis for building and running the tests of one command
 * @param onlyMeasures whether no tests are generated
 * @param recordsCalls whether calls of C and C++ functions are recorded, to guide the searches
 */
@NullMarked
public record ExistingOptions(
    List<String> commands,
    boolean runs,
    List<Path> merged,
    long timeoutMillis,
    boolean onlyMeasures,
    boolean recordsCalls) {

  /**
   * Empty unless the settings ask for a measurement.
   *
   * @throws org.farkas.base.DiagnosticException if the options do not fit together
   */
  public static Optional<ExistingOptions> of(Settings settings) {
    if (!settings.get(Options.EXISTING)) {
      // farkas.yaml may hold them for farkas measure.
      Settings typed = settings.filter(each -> !each.isFromFile());
      for (Option<?> option : Options.OF_EXISTING_TESTS) {
        if (typed.has(option)) {
          throw Values.bad(option + " is about the project's own tests", "add --existing");
        }
      }
      return Optional.empty();
    }
    if (settings.has(Options.SPARK)) {
      throw Values.bad("--existing cannot be used with --spark", "remove one of them");
    }
    List<String> commands = settings.all(Options.TEST_COMMAND);
    if (commands.stream().anyMatch(String::isBlank)) {
      throw Values.bad("--run needs a command", "write it like --run 'make check'");
    }
    boolean none = commands.equals(List.of("none"));
    if (none && !settings.has(Options.MERGE)) {
      throw Values.bad("--run none leaves nothing to measure", "add --merge FOLDER");
    }
    return Optional.of(
        new ExistingOptions(
            none ? List.of() : commands,
            !none,
            settings.all(Options.MERGE),
            settings.get(Options.RUN_TIMEOUT),
            settings.get(Options.ONLY_MEASURE),
            RunOptions.isOn(settings, Options.RECORD_CALLS)
                && !settings.get(Options.ONLY_MEASURE)));
  }
}
