package org.farkas.report;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The result of a project run.
 *
 * @param failures files without a result
 * @param untested all code in scope that was not tested, including those files
 * @param refused the part of that code whose targets are open in a module, as unsupported
 * @param excused the user's reasons for leaving such code untested
 * @param justified by the key of a target, the user's reason for leaving it uncovered
 * @param justifications all that apply to something
 * @param existing present if the project's own tests were measured
 * @param orphanedTests committed tests of code that is gone, which only {@code --accept} deletes
 */
@NullMarked
public record ProjectReport(
    String toolVersion,
    String criterion,
    List<ModuleReport> modules,
    List<Failure> failures,
    List<Untested> untested,
    Set<Untested> refused,
    Map<Untested, AppliedJustification> excused,
    Map<String, AppliedJustification> justified,
    List<AppliedJustification> justifications,
    List<Requirement> requirements,
    boolean interrupted,
    Optional<ExistingTestRun> existing,
    List<ModuleReport.Change> orphanedTests,
    List<LibraryReport> libraries,
    BuildReport build) {

  /** A file that could not be tested, with the error's code and message. */
  public record Failure(String file, String code, String message) {
    public Untested untested() {
      return Untested.ofFile(file, "%s [%s]".formatted(message, code));
    }
  }

  /**
   * A least share of a criterion's feasible targets that the tests must cover, in percent.
   *
   * @param existingOnly whether generated tests do not count
   */
  public record Requirement(String criterion, BigDecimal percent, boolean existingOnly) {}

  /** The targets of the modules, and those of the untested code as open ones. */
  public Totals totals() {
    return ofModules().plus(outsideModules());
  }

  private Totals ofModules() {
    return Totals.sum(modules.stream().map(ModuleReport::totals));
  }

  /** The targets that untested code adds. */
  public Totals outsideModules() {
    long open = untested.stream().mapToLong(Untested::targets).sum();
    return new Totals(open, 0, 0, open, 0, 0);
  }

  /** Whether the run has only measured the existing tests. */
  public boolean onlyMeasured() {
    return existing.filter(ExistingTestRun::onlyMeasured).isPresent();
  }

  /** Whether any module has a target. */
  public boolean hasTargets() {
    return ofModules().all() > 0;
  }

  public long justifiedTargets() {
    return gaps().filter(this::isJustified).count()
        + excused.keySet().stream().mapToLong(Untested::targets).sum();
  }

  /** The untested code without a justification. */
  public List<Untested> missing() {
    return untested.stream().filter(each -> !excused.containsKey(each)).toList();
  }

  public Stream<ModuleReport.Gap> gaps() {
    return modules.stream().flatMap(module -> module.gaps().stream());
  }

  public boolean isJustified(ModuleReport.Gap gap) {
    return gap.kind().needsJustification() && justified.containsKey(gap.key());
  }

  /** The open targets that have no justification. */
  public List<ModuleReport.Gap> openTargets() {
    return gaps()
        .filter(gap -> gap.kind() == ModuleReport.GapKind.OPEN && !isJustified(gap))
        .toList();
  }

  /** Whether no test covers a target, although some are open or some code is untested. */
  public boolean testsNothing() {
    return totals().inSuite() == 0 && !(openTargets().isEmpty() && missing().isEmpty());
  }

  /** The files and library suites for which tests were found, but all were lost or withheld. */
  public List<String> missingSuites() {
    return Stream.concat(
            modules.stream()
                .filter(it -> it.totals().inSuite() == 0)
                .filter(
                    it ->
                        it.gaps().stream()
                            .anyMatch(gap -> gap.isUndelivered() && !isJustified(gap)))
                .map(ModuleReport::file),
            libraries.stream()
                .filter(it -> it.passed().isEmpty() && it.undeliveredTests() > 0)
                .map(LibraryReport::suite))
        .distinct()
        .toList();
  }

  /** The findings once per place, the most likely faults first. */
  public List<ModuleReport.RankedFinding> findings() {
    Set<String> places = new HashSet<>();
    Map<String, Boolean> lines = new HashMap<>();
    return modules.stream()
        .flatMap(module -> module.findings().stream())
        .sorted(
            Comparator.comparing(ModuleReport.RankedFinding::rank)
                .thenComparing(ModuleReport.RankedFinding::where))
        .filter(each -> places.add(each.kind() + " " + each.where()))
        .filter(each -> isFirstInLine(each, lines))
        .toList();
  }

  /** Sanitizers and the machine may give one fault different columns. */
  private static boolean isFirstInLine(
      ModuleReport.RankedFinding finding, Map<String, Boolean> lines) {
    boolean ofLibrary = finding.test().startsWith(ReportBuilder.LIBRARY);
    return ofLibrary
        == lines.computeIfAbsent(
            finding.kind() + finding.where().file() + ":" + finding.where().line(), _ -> ofLibrary);
  }

  /** All that needs {@code --accept}. */
  public List<ModuleReport.Change> changes() {
    return Stream.concat(
            modules.stream().flatMap(module -> module.changes().stream()),
            Stream.concat(
                orphanedTests.stream(), libraries.stream().flatMap(it -> it.changes().stream())))
        .toList();
  }

  /** The share that the suites cover, in percent, rounded down. Justified targets do not count. */
  public BigDecimal reached(Requirement requirement) {
    String name = requirement.criterion();
    Totals totals =
        Totals.sum(
            modules.stream().flatMap(module -> Stream.ofNullable(module.byCriterion().get(name))));
    long waived = gaps().filter(gap -> isJustified(gap) && gap.criteria().contains(name)).count();
    long missing = missing().stream().mapToLong(each -> each.targetsOf(name)).sum();
    long unconfirmed =
        modules.stream()
            .filter(module -> build.unconfirmed().contains(module.file()))
            .flatMap(module -> Stream.ofNullable(module.byCriterion().get(name)))
            .mapToLong(Totals::infeasible)
            .sum();
    long wanted = totals.all() - totals.infeasible() + unconfirmed - waived + missing;
    if (wanted == 0) {
      return BigDecimal.valueOf(hasTargets() ? 10_000 : 0, 2);
    }
    long covered = requirement.existingOnly() ? totals.byExistingTests() : totals.inSuite();
    return BigDecimal.valueOf(10_000 * covered / wanted, 2);
  }

  public boolean meets(Requirement requirement) {
    return obstacle().isEmpty() && reached(requirement).compareTo(requirement.percent()) >= 0;
  }

  /**
   * Why the run meets no requirement, whatever share it has reached. A refused function only lowers
   * the share, because a check has no search that would tell it from other open targets.
   */
  public Optional<String> obstacle() {
    if (interrupted) {
      return Optional.of("the run was interrupted");
    }
    if (!refused.containsAll(missing())) {
      return Optional.of("some code is not tested");
    }
    return hasTargets() ? Optional.empty() : Optional.of("the run has no targets");
  }
}
