package org.farkas.report;

import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What one kind of tests of a library achieves.
 *
 * @param kind see the constants
 * @param targets those that it covers. For internal calls and direct tests, those that they add.
 * @param tests for public calls, the rows
 * @param killed for installed rows, the mutants that they are known to kill. For direct tests,
 *     those that only they kill.
 * @param mutants 0 if this run has not measured them
 */
@NullMarked
public record Strength(
    String kind, long targets, long allTargets, long tests, long killed, long mutants) {
  public static final String INSTALLED = "installed";
  public static final String PUBLIC = "public";
  public static final String INTERNAL = "internal";
  public static final String DIRECT = "direct";

  /** None if the run has no library tests, or was interrupted. */
  public static List<Strength> of(ProjectReport report) {
    List<LibraryReport> all = report.libraries();
    ToLongFunction<ToLongFunction<LibraryReport>> sum = it -> all.stream().mapToLong(it).sum();
    long targets = report.totals().all();
    long byLibrary = report.modules().stream().mapToLong(ModuleReport::coveredByLibrary).sum();
    long byInternal = sum.applyAsLong(it -> it.internal().targets());
    long internalRows = sum.applyAsLong(it -> it.internal().includes().isEmpty() ? 0 : it.rows());
    long mutants = sum.applyAsLong(it -> it.mutants().all());
    long byInstalled = sum.applyAsLong(it -> it.installed().killed());
    long byDirect = sum.applyAsLong(it -> it.mutants().killedDirectly());
    return report.interrupted()
        ? List.of()
        : Stream.of(
                new Strength(
                    INSTALLED,
                    sum.applyAsLong(it -> it.installed().targets()),
                    targets,
                    sum.applyAsLong(it -> it.installed().rows()),
                    byInstalled,
                    byInstalled == 0 ? 0 : mutants),
                new Strength(
                    PUBLIC,
                    byLibrary - byInternal,
                    targets,
                    sum.applyAsLong(LibraryReport::rows) - internalRows,
                    sum.applyAsLong(it -> it.mutants().killed()),
                    mutants),
                new Strength(INTERNAL, byInternal, targets, internalRows, 0, 0),
                new Strength(
                    DIRECT,
                    Math.max(0, report.totals().byGeneratedTests() - byLibrary),
                    targets,
                    report.modules().stream().mapToLong(ModuleReport::tests).sum(),
                    byDirect,
                    byDirect == 0 ? 0 : mutants))
            .filter(
                it ->
                    it.tests > 0
                        && (it.kind.equals(INSTALLED)
                            || all.stream().anyMatch(each -> !each.passed().isEmpty())))
            .toList();
  }

  public String title() {
    return switch (kind) {
      case INSTALLED -> "Installed rows";
      case PUBLIC -> "Through the public interface";
      case INTERNAL -> "Calls of internal code";
      default -> "Direct tests";
    };
  }

  /** Its figures in words. */
  public String text() {
    String more = kind.equals(DIRECT) || kind.equals(INTERNAL) ? " more" : "";
    String coverage =
        "%s (%s %%), by %s"
            .formatted(
                count(targets, (more + " target").strip()),
                Totals.percent(targets, allTargets),
                count(tests, kind.equals(DIRECT) ? "test" : "row"));
    return mutants == 0
        ? coverage
        : "%s; %s%s %%%s of %s killed"
            .formatted(
                coverage,
                kind.equals(INSTALLED) ? "at least " : "",
                Totals.percent(killed, mutants),
                more,
                count(mutants, "mutant"));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
