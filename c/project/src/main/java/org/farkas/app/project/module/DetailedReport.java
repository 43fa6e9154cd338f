package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.output.OutputFile;
import org.farkas.model.Decision;
import org.farkas.report.Report;
import org.jspecify.annotations.NullMarked;

/**
 * Shows the whole result of a module, for a run with {@code --function} or {@code --all}, or with
 * paths.
 */
@NullMarked
final class DetailedReport {
  private static final String VALUES_HINT =
      "a comparison that is only returned or stored is not a decision; use --criterion values to"
          + " test both results";

  private DetailedReport() {}

  static void show(OpenModule module, Report report, List<OutputFile> files, List<Path> others) {
    String title =
        module.chosen.named().isEmpty()
            ? "All functions"
            : module.chosen.named().stream()
                .map(module.engine.source()::shownName)
                .collect(Collectors.joining(", "));
    List<Path> written =
        files.stream()
            .filter(OutputFile::forUser)
            .map(file -> module.layout.out().path().resolve(file.path()))
            .toList();
    module.user.finished(module.paths.file().toString());
    module.user.unitDone(
        hint(module, report).map(report::withHint).orElse(report).titled(title),
        Stream.concat(written.stream(), others.stream()).toList());
  }

  private static Optional<String> hint(OpenModule module, Report report) {
    boolean onlyValues =
        !module.options.enumeratesPaths()
            && report.items().stream().allMatch(item -> item.kind() == Target.Kind.ENTRY)
            && !module.options.general().criterion().onRequest().contains(Decision.Kind.VALUE)
            && module.chosen.searched().stream()
                .filter(module::isCallable)
                .anyMatch(module.engine::compares);
    return onlyValues
        ? Optional.of(VALUES_HINT)
        : report.items().stream()
            .filter(item -> item.kind() == Target.Kind.POSTCONDITION)
            .findFirst()
            .map(DetailedReport::postcondition);
  }

  private static String postcondition(Report.Item violation) {
    return "postcondition `%s` ".formatted(violation.text())
        + switch (violation.verdict()) {
          case Verdict.Covered _ -> "is violated";
          case Verdict.Infeasible proof -> "holds: certificate " + proof.certificate();
          case Verdict.Open open -> "is not decided: " + open.text();
        };
  }
}
