package org.farkas.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.report.ReportFormat;
import org.farkas.app.report.ReportJob;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The option {@code --format} of {@code generate} and {@code report}. */
@NullMarked
final class FormatArguments {
  private static final String NONE = "none";

  @Option(
      names = "--format",
      paramLabel = "NAME[,NAME...]",
      description =
          "Reports to write into OUT/report: html, lcov, lcov-mcdc, cobertura, sarif, junit. Each"
              + " includes html. Project runs write html unless this is none.")
  List<String> names = new ArrayList<>();

  private List<String> all() {
    return names.stream().flatMap(each -> Stream.of(each.split(",", -1))).distinct().toList();
  }

  boolean none() {
    return all().equals(List.of(NONE));
  }

  Set<ReportFormat> formats() {
    return none()
        ? Set.of()
        : all().stream().map(FormatArguments::format).collect(Collectors.toSet());
  }

  private static ReportFormat format(String name) {
    return Stream.of(ReportFormat.values())
        .filter(each -> each.label().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "bad-option",
                    name.equals(NONE)
                        ? "--format none cannot be combined with other formats"
                        : "there is no format '" + name + "'",
                    "the formats are html, lcov, lcov-mcdc, cobertura, sarif and junit"));
  }

  /**
   * Runs {@code generate}, and then writes its reports. Only one that was asked for can fail it.
   */
  ExitStatus after(GenerateCommand generate, TerminalConsole console) {
    Set<ReportFormat> formats = formats();
    ExitStatus status = generate.call();
    // What a campaign lacks is on other machines.
    if (none() || (status == ExitStatus.RESOURCES && generate.spark.master.isEmpty())) {
      return status;
    }
    try {
      ReportJob job = new ReportJob(FileArguments.path(generate.out), Optional.empty(), console);
      print(job.update(formats), console);
      return status;
    } catch (DiagnosticException e) {
      if (formats.isEmpty()) {
        console.note("the report was not written: " + e.diagnostic().message());
        return status;
      }
      return status.and(console.failed("", e));
    }
  }

  static void print(List<Path> reports, TerminalConsole console) {
    reports.forEach(each -> console.print("Report: " + each + "\n"));
  }
}
