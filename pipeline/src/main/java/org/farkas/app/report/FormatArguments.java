package org.farkas.app.report;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.requirements.RequirementsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;

/** The option {@code --format} of {@code generate} and {@code report}. */
@NullMarked
public final class FormatArguments {
  private static final String NONE = "none";

  private FormatArguments() {}

  private static List<String> names(Settings settings) {
    return settings.all(Options.FORMAT).stream()
        .flatMap(each -> Stream.of(each.split(",", -1)))
        .distinct()
        .toList();
  }

  public static boolean none(Settings settings) {
    return names(settings).equals(List.of(NONE));
  }

  public static Set<ReportFormat> formats(Settings settings) {
    return none(settings)
        ? Set.of()
        : names(settings).stream().map(FormatArguments::format).collect(Collectors.toSet());
  }

  private static ReportFormat format(String name) {
    return Stream.of(ReportFormat.values())
        .filter(each -> each.label().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                bad(
                    name.equals(NONE)
                        ? "--format none cannot be combined with other formats"
                        : "there is no format '" + name + "'",
                    "the formats are html, lcov, lcov-mcdc, cobertura, sarif, junit and evidence"));
  }

  /**
   * Runs {@code generate}, and then writes its reports. Only one that was asked for can fail it.
   *
   * @param byDefault whether a folder without an HTML report gets one unasked
   */
  public static ExitStatus after(
      Supplier<ExitStatus> generate,
      Settings settings,
      boolean byDefault,
      ResultLanguage.Choice languages,
      UserInterface console,
      Consumer<String> out) {
    Set<ReportFormat> formats = settings.convert(FormatArguments::formats);
    settings.find(Options.REQUIREMENTS).ifPresent(it -> RequirementsFile.read(it, console::note));
    ExitStatus status = generate.get();
    // What a campaign lacks is on other machines.
    if (!none(settings) && (status != ExitStatus.RESOURCES || settings.has(Options.SPARK))) {
      try {
        ReportJob job =
            new ReportJob(settings.get(Options.OUT), Optional.empty(), languages, console)
                .withRequirements(settings);
        out.accept(lines(job.update(formats, byDefault, settings.get(Options.ALL_FINDINGS))));
      } catch (DiagnosticException e) {
        if (formats.isEmpty()) {
          console.note("the report was not written: " + e.diagnostic().message());
        } else {
          status = status.and(console.failed("", e));
        }
      }
    }
    console.ended(status);
    return status;
  }

  public static String lines(List<Path> reports) {
    return reports.stream().map(each -> "Report: " + each + "\n").collect(Collectors.joining());
  }
}
