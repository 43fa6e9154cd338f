package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.generate.SearchResults;
import org.farkas.app.project.findings.Causes;
import org.farkas.app.project.findings.FindingRanks;
import org.farkas.base.Deadline;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.harness.FileHarness;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.jspecify.annotations.NullMarked;

/** Gives each target of a module one verdict, from the results of all its functions. */
@NullMarked
final class ModuleVerdicts {
  private final OpenModule module;
  private final SequencedMap<String, FunctionSearch> searches;

  private final FindingRanks ranks;
  private final QueuedFile time;
  private final ProjectOptions options;

  ModuleVerdicts(
      OpenModule module,
      SequencedMap<String, FunctionSearch> searches,
      QueuedFile time,
      ProjectOptions options) {
    this.options = options;
    this.module = module;
    this.searches = searches;
    this.time = time;
    RealCalleeCheck realCallees = new RealCalleeCheck(module, time);
    this.ranks =
        new FindingRanks(
            module.engine,
            finding -> Deadline.within(time.untilDeliveries(), () -> realCallees.confirms(finding)),
            module.callees.usage::isPublic);
  }

  /**
   * The proof of a helper's target for every entry point that calls the helper, if there is one.
   */
  Optional<Verdict.Infeasible> fromCallers(Target target) {
    String function = target.function();
    if (!instances(function).isEmpty()) {
      return fromInstances(target, "the template has no instances but ")
          .filter(_ -> ExclusiveHeaders.seesAllInstances(module, function))
          .filter(_ -> instances(function).size() == module.helpers.instances(function).size());
    }
    Set<String> callers = module.helpers.callers(function);
    return module.helpers.areAllCallers(function, callers)
            && callers.stream().allMatch(each -> proof(each, target).isPresent())
        ? Optional.of(joined(List.copyOf(callers), target, List.of()))
        : Optional.empty();
  }

  /** The proof of a callee's target for all named functions that reach it, if there is one. */
  private Optional<Verdict.Infeasible> fromNamed(Target target) {
    List<String> callers =
        module.chosen.named().stream()
            .filter(it -> module.scopeOf(it).contains(target.function()))
            .toList();
    return module.chosen.leavesOut(target.function())
            && callers.stream().allMatch(each -> provesWithCallbacks(each, target))
        ? Optional.of(
            joined(callers, target, callers.stream().map(Assumption::onlyCallsOf).toList()))
        : Optional.empty();
  }

  /** A stored proof from a run without a filter may have left the callbacks to other searches. */
  private boolean provesWithCallbacks(String function, Target target) {
    return verdict(function, target).orElse(null) instanceof Verdict.Infeasible proof
        && (!module.helpers.mayBeCalledBack(target.function())
            || Objects.requireNonNull(searches.get(function)).result().certificates().stream()
                .filter(it -> it.id().equals(proof.certificate()))
                .flatMap(it -> it.checked().stream())
                .noneMatch(Certificate.Checked::ownCallsOnly));
  }

  /** The instances of a template that the module tests, if proofs for them are possible. */
  private List<String> instances(String template) {
    return module.helpers.instances(template).stream()
        .filter(module.functions::contains)
        .sorted()
        .toList();
  }

  /**
   * The proof of a template's target for all instances that the module tests, if there is one.
   *
   * @param assumed the start of the assumption that lists them
   */
  Optional<Verdict.Infeasible> fromInstances(Target target, String assumed) {
    List<String> instances = instances(target.function());
    if (instances.isEmpty() || instances.stream().anyMatch(it -> proof(it, target).isEmpty())) {
      return Optional.empty();
    }
    String listed =
        instances.stream()
            .map(module.engine.source()::shownName)
            .sorted()
            .collect(Collectors.joining(" and ", assumed, ""));
    return Optional.of(
        joined(
            instances,
            target,
            List.of(new Assumption(Assumption.Kind.OBJECTS, "", listed, false))));
  }

  private Verdict.Infeasible joined(List<String> functions, Target target, List<Assumption> more) {
    List<Verdict.Infeasible> proofs =
        functions.stream().flatMap(each -> proof(each, target).stream()).toList();
    return new Verdict.Infeasible(
        proofs.stream().map(Verdict.Infeasible::certificate).collect(Collectors.joining(", ")),
        Stream.concat(proofs.stream().flatMap(each -> each.assumptions().stream()), more.stream())
            .distinct()
            .toList());
  }

  /** A function's proof, named {@code function/certificate}. */
  private Optional<Verdict.Infeasible> proof(String function, Target target) {
    return verdict(function, target).orElse(null) instanceof Verdict.Infeasible proof
        ? Optional.of(
            new Verdict.Infeasible(function + "/" + proof.certificate(), proof.assumptions()))
        : Optional.empty();
  }

  private Optional<Verdict> verdict(String function, Target target) {
    return Optional.ofNullable(searches.get(function))
        .map(search -> search.result().verdicts().get(target));
  }

  /** The module's ledger. A test of any function wins over a proof that rests on assumptions. */
  Ledger ledger(List<Candidate> tests) {
    Ledger ledger = module.ledger(Set.copyOf(module.functions));
    Set<Target> wanted = lackingTime(ledger.fresh(), tests);
    for (Candidate test : tests) {
      if (test.clean()
          || Collections.disjoint(wanted, ledger.preview(test.usable()).newlyCovered())) {
        test.creditTo(ledger);
      } else {
        ledger.credit(test.number(), test.usable().prefix(0));
      }
    }
    searches.values().forEach(each -> each.explainIn(ledger));
    Set<String> untried =
        searches.values().stream()
            .filter(FunctionSearch::untried)
            .map(FunctionSearch::name)
            .collect(Collectors.toSet());
    for (Target target : ledger.targets()) {
      if (!ledger.covered(target)) {
        proof(target.function(), target)
            .or(() -> fromCallers(target))
            .or(() -> fromNamed(target))
            .ifPresentOrElse(
                proof -> ledger.markInfeasible(target, proof.certificate(), proof.assumptions()),
                () -> {
                  Verdict.Open open = open(target, untried);
                  boolean inThunk = open.where().file().startsWith(FileHarness.MARKER);
                  OpenReason reason =
                      time.whole().cancelled() && open.lacksCause()
                          ? new OpenReason.OutOfBudget("the search was interrupted")
                          : open.reason();
                  ledger.markOpen(target, reason, inThunk ? target.where() : open.where());
                });
      }
    }
    if (!module.chosen.named().isEmpty()) {
      ledger.withdrawProofsOfConstexprCallees(module.chosen.named());
    }
    return ledger;
  }

  /** The tests that this run has confirmed, also those that no function has kept. */
  Stream<Candidate> confirmedTests() {
    return searches.values().stream().flatMap(FunctionSearch::confirmedTests);
  }

  /** The targets whose search for a passing test ran out of time. A fault does not close them. */
  private Set<Target> lackingTime(Ledger ledger, List<Candidate> tests) {
    tests.stream().filter(Candidate::clean).forEach(test -> test.creditTo(ledger));
    return ledger.undecided().stream()
        .filter(target -> PassMerge.lacksTime(verdict(target.function(), target).orElse(null)))
        .collect(Collectors.toSet());
  }

  private Verdict.Open open(Target target, Set<String> untried) {
    if (fromInstances(target, "").isPresent()) {
      return new Verdict.Open(
          new OpenReason.Unsupported(
              "it is infeasible in the instances that %s makes, but other files may make others"
                  .formatted(module.paths.file())),
          SourceSpan.UNKNOWN);
    }
    return Stream.of(
            Stream.of(target.function()),
            instances(target.function()).stream(),
            module.helpers.callers(target.function()).stream(),
            module.chosen.named().stream())
        .flatMap(each -> each)
        .flatMap(function -> verdict(function, target).stream())
        .filter(Verdict.Open.class::isInstance)
        .map(Verdict.Open.class::cast)
        .findFirst()
        .orElseGet(() -> new Verdict.Open(unsearched(target, untried), SourceSpan.UNKNOWN));
  }

  private OpenReason unsearched(Target target, Set<String> untried) {
    if (options.onlyMeasures()) {
      return OpenReason.onlyMeasured();
    } else if (options.policy().checks()) {
      return OpenReason.onlyChecked();
    } else if (module.waitsForLibrary()) {
      return new OpenReason.OtherBound("it is not searched while library tests fail");
    }
    String function = target.function();
    if (!module.isCallable(function)
        && module.helpers.callers(function).stream()
            .anyMatch(it -> proof(it, target).isPresent())) {
      return new OpenReason.OtherBound(
          "a caller cannot reach it, but no proof for all calls was found");
    }
    return module
        .engine
        .source()
        .function(function)
        .orElseThrow()
        .cpp()
        .filter(
            each ->
                each.entry().isEmpty()
                    && module.helpers.callers(function).stream().noneMatch(untried::contains))
        .<OpenReason>map(
            each ->
                new OpenReason.Unsupported(
                    each.helper()
                        ? "no unit of this file reaches it, and " + each.obstacle()
                        : each.obstacle()))
        .orElse(new OpenReason.NoTime());
  }

  /**
   * What all functions found. Tests keep their order; of the findings at one place the most likely
   * one stays.
   */
  StrategyResult found() {
    List<FunctionResult> all = searches.values().stream().map(FunctionSearch::result).toList();
    List<Finding> findings =
        all.stream()
            .flatMap(each -> each.findings().stream())
            .map(this::atUnit)
            .sorted(Comparator.comparing(this::rank))
            .toList();
    List<Certificate> certificates = new ArrayList<>();
    searches.forEach(
        (function, search) ->
            search
                .result()
                .certificates()
                .forEach(each -> certificates.add(each.withId(function + "/" + each.id()))));
    StrategyResult figures =
        searches.values().stream()
            .filter(_ -> module.options.isDetailed())
            .map(FunctionSearch::figures)
            .reduce(StrategyResult.NONE, StrategyResult::withFiguresOf);
    return figures
        .with(
            FunctionResult.numbered(all.stream().flatMap(each -> each.tests().stream()).toList()),
            new Causes(module.engine.program().module())
                .first(FunctionResult.union(findings, List.of(), Finding::place)),
            all.stream().flatMap(each -> each.mismatches().stream()).toList())
        .withCertificates(certificates);
  }

  /** What the callers of each function must ensure. */
  List<Report.PreconditionEntry> preconditions() {
    return searches.values().stream()
        .flatMap(
            search ->
                search.result().preconditions().stream()
                    .map(each -> SearchResults.precondition(search.name(), each)))
        .toList();
  }

  /** An entry faults where it reads an invalid result, so the fault belongs to its function. */
  private Finding atUnit(Finding finding) {
    if (!finding.where().file().startsWith(FileHarness.MARKER)) {
      return finding;
    }
    SourceSpan unit =
        module.engine.source().function(finding.inputs().kind().unit()).orElseThrow().where();
    return new Finding(finding.kind(), unit, finding.message(), finding.inputs(), finding.run());
  }

  ModuleReport.Rank rank(Finding finding) {
    return ranks.of(finding, time.forDetail());
  }
}
