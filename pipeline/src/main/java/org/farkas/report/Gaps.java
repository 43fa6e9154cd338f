package org.farkas.report;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.model.RunFault;
import org.jspecify.annotations.NullMarked;

/** Finds the targets that a suite does not cover, and why. */
@NullMarked
public final class Gaps {
  private Gaps() {}

  /**
   * The gaps of a suite, in the order of its targets.
   *
   * @param place makes a place independent of where the project lies, and {@code text} a message
   */
  public static List<ModuleReport.Gap> of(
      Report report, UnaryOperator<SourceSpan> place, UnaryOperator<String> text) {
    Map<String, Report.TestEntry> tests =
        report.tests().stream().collect(Collectors.toMap(Report.TestEntry::id, test -> test));
    return of(report, place, Report.Item::criteria, item -> text.apply(detail(item, tests)));
  }

  /** The same with other criteria and details than those of the items. */
  public static List<ModuleReport.Gap> of(
      Report report,
      UnaryOperator<SourceSpan> place,
      Function<Report.Item, List<String>> criteria,
      Function<Report.Item, String> detail) {
    return report.items().stream()
        .filter(item -> item.notInSuite() || !(item.verdict() instanceof Verdict.Covered))
        .map(
            item ->
                new ModuleReport.Gap(
                    item.key(),
                    report.header().shown(item.function()),
                    place.apply(item.where()),
                    item.text(),
                    item.outcome(),
                    criteria.apply(item),
                    kind(item),
                    detail.apply(item),
                    item.verdict().unsupported(),
                    item.verdict() instanceof Verdict.Infeasible proof && proof.assumed(),
                    cause(item, report)))
        .toList();
  }

  private static ModuleReport.GapKind kind(Report.Item item) {
    return switch (item.verdict()) {
      case Verdict.Open _ -> ModuleReport.GapKind.OPEN;
      case Verdict.Covered _ -> ModuleReport.GapKind.NOT_IN_SUITE;
      case Verdict.Infeasible proof ->
          Stream.of(proof.certificate().split(", "))
                  .allMatch(each -> !each.contains("/") || each.startsWith(item.function() + "/"))
              ? ModuleReport.GapKind.INFEASIBLE
              : ModuleReport.GapKind.INFEASIBLE_FROM_CALLERS;
    };
  }

  private static String detail(Report.Item item, Map<String, Report.TestEntry> tests) {
    return switch (item.verdict()) {
      case Verdict.Open open -> open.summary();
      case Verdict.Infeasible proof -> proof.certificate();
      case Verdict.Covered _ -> whyNot(item, tests);
    };
  }

  private static String whyNot(RunFault fault) {
    return switch (fault.kind()) {
      case ADDRESS -> "its test is left out: " + fault.text();
      case UNSUPPORTED -> "its test meets " + fault.text();
      case FAULT, NULL_FROM_STUB -> "its test faults: " + fault.text();
    };
  }

  private static String whyNot(Report.Item item, Map<String, Report.TestEntry> tests) {
    return item.tests().stream()
        .flatMap(name -> Stream.ofNullable(tests.get(name)))
        .filter(test -> !test.inSuite())
        .flatMap(
            test ->
                test
                    .fault()
                    .map(Gaps::whyNot)
                    .or(
                        () ->
                            test.remark().map(remark -> "its test is left out: " + remark.reason()))
                    .stream())
        .findFirst()
        .orElse("no test of the suite shows it");
  }

  private static String cause(Report.Item item, Report report) {
    if (item.verdict() instanceof Verdict.Open open) {
      return switch (open.reason()) {
        case OpenReason.NoTime _ -> ModuleReport.Gap.NO_TIME;
        case OpenReason.Uncounted test ->
            test.lost() ? ModuleReport.Gap.LOST : ModuleReport.Gap.LEFT_OUT;
        default -> open.kind().label();
      };
    }
    if (item.verdict() instanceof Verdict.Infeasible) {
      return "";
    }
    List<Report.TestEntry> sound =
        report.tests().stream()
            .filter(it -> item.tests().contains(it.id()) && !faults(it))
            .toList();
    if (isLeftOut(sound, Remark.LeftOut.Kind.LOST)) {
      return ModuleReport.Gap.LOST;
    }
    if (isLeftOut(sound, Remark.LeftOut.Kind.WITHHELD)) {
      return ModuleReport.Gap.WITHHELD;
    }
    return sound.isEmpty() && !item.tests().isEmpty()
        ? ModuleReport.Gap.FAULT
        : ModuleReport.Gap.LEFT_OUT;
  }

  private static boolean isLeftOut(List<Report.TestEntry> tests, Remark.LeftOut.Kind kind) {
    return tests.stream()
        .anyMatch(
            it -> it.remark().orElse(null) instanceof Remark.LeftOut out && out.kind() == kind);
  }

  /** A run that meets a limit of Farkas shows no fault of the program. */
  private static boolean faults(Report.TestEntry test) {
    return test.fault().filter(it -> it.kind() != RunFault.Kind.UNSUPPORTED).isPresent();
  }
}
