package org.farkas.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.farkas.app.certify.CertificateChecks;
import org.farkas.app.committed.StoredOptions;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.jvm.JavaInput;
import org.farkas.app.jvm.JavaJob;
import org.farkas.app.jvm.JavaResult;
import org.farkas.app.jvm.JavaSettings;
import org.farkas.app.report.FormatArguments;
import org.farkas.base.Budget;
import org.farkas.base.Platform;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.output.OutputLock;
import org.farkas.report.ProjectReport;
import org.farkas.report.console.ProjectSummary;
import org.farkas.report.console.Style;
import org.farkas.upgrade.RemovedOptions;
import org.farkas.upgrade.Upgrade;
import org.farkas.upgrade.jvm.JavaSteps;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the project in the working folder, as a {@link PluginRequest} on standard input describes
 * it. It exits with the {@linkplain ExitStatus#codeForLauncher codes} of {@code farkas generate}.
 */
@NullMarked
public final class PluginMain {
  private PluginMain() {}

  public static void main(String[] arguments) {
    BuildLog log = new BuildLog(System.out);
    ExitStatus status;
    try {
      Properties request = new Properties();
      request.load(System.in);
      Platform.current().requireSupported();
      status = run(new PluginRequest(request), Path.of("").toAbsolutePath(), log);
    } catch (IOException | RuntimeException | Error e) {
      status = log.failed("", e);
    }
    System.exit(status.codeForLauncher());
  }

  static ExitStatus run(PluginRequest request, Path root, BuildLog log) {
    new Upgrade(JavaSteps.all(), log, Budget.ofMillis(Long.MAX_VALUE))
        .inPlace(configuration(request.settings(), root).settings().get(Options.OUT));
    RunConfiguration configuration = withStoredOptions(request.settings(), root, log);
    Settings settings = configuration.settings();
    JavaInput input = JavaSettings.input(Optional.of(root), settings).builtAs(request.build(root));
    return OutputLock.holding(
        settings.get(Options.OUT),
        () ->
            FormatArguments.after(
                () -> generate(input, configuration, log),
                settings,
                /* byDefault= */ true,
                (_, folder, _) ->
                    new JavaResult(folder, new CertificateChecks(folder, _ -> Optional.empty())),
                log,
                log::print));
  }

  private static RunConfiguration withStoredOptions(Settings given, Path root, BuildLog log) {
    RunConfiguration typed = configuration(given, root);
    return StoredOptions.of(typed.settings(), root)
        .map(
            stored -> {
              RunConfiguration all =
                  configuration(stored.under(given, root, Option.Language.JAVA), root);
              stored.requireUsable(all.settings(), root);
              stored.announce(given, all, List.of(), log::note);
              return all;
            })
        .orElse(typed);
  }

  private static RunConfiguration configuration(Settings given, Path root) {
    return RunConfiguration.of(
        Option.Language.JAVA,
        given,
        RunConfiguration.find(given, root, Optional.empty())
            .map(RemovedOptions::readConfiguration));
  }

  private static ExitStatus generate(
      JavaInput input, RunConfiguration configuration, BuildLog log) {
    long startNanos = System.nanoTime();
    JavaJob.Result result =
        JavaJob.generate(
            input, configuration, Optional.empty(), log, Budget.ofMillis(Long.MAX_VALUE));
    ProjectReport report = result.outcome().report();
    long millis = (System.nanoTime() - startNanos) / 1_000_000;
    log.print(
        ProjectSummary.ofJava(
            report, configuration.settings().get(Options.OUT), millis, false, Style.PLAIN));
    log.print(result.installation());
    return result.status();
  }
}
