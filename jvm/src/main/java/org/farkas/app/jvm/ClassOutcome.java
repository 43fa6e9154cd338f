package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.job.Delivered;
import org.farkas.job.SuiteUnit;
import org.farkas.job.UnitOutcome;
import org.farkas.job.output.OutputFile;
import org.farkas.jvm.ranking.FaultNeed;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.trial.Suite;
import org.farkas.model.RunEnd;
import org.farkas.model.RunFault;
import org.farkas.report.InputValue;
import org.farkas.report.ModuleReport.Rank;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** A suite that has been run, as the ledger and the report see it. */
@NullMarked
final class ClassOutcome implements UnitOutcome {
  private final OpenClass subject;
  private final Suite suite;
  private final SuiteUnit unit;
  private final Report.Header header;
  private final List<OutputFile> files;
  private final List<String> notes;
  private final Supplier<Budget> mutantBudget;
  private final List<OutputFile> certificates;
  private final List<SearchResult.Test> tests = new ArrayList<>();
  private final List<SuitePlan.PlannedTest> planned = new ArrayList<>();
  private final SequencedMap<String, SearchResult.Fault> findings = new LinkedHashMap<>();

  /**
   * Credits the ledger with the tests that passed.
   *
   * @param mutantBudget for running the suite on mutants; starts when it is asked for
   * @param proofs then decides the other targets, and returns the certificates
   */
  ClassOutcome(
      OpenClass subject,
      Suite suite,
      SuiteUnit unit,
      Report.Header header,
      List<OutputFile> files,
      List<String> notes,
      Supplier<Budget> mutantBudget,
      Supplier<List<OutputFile>> proofs) {
    this.mutantBudget = mutantBudget;
    Ledger ledger = unit.ledger();
    this.unit = unit;
    this.subject = subject;
    this.suite = suite;
    this.header = header;
    this.files = files;
    this.notes = notes;
    Set<Findings.Key> seen = new HashSet<>();
    for (Suite.Test test : suite.tests().stream().filter(each -> !each.failed()).toList()) {
      String name = test.showsFault() ? "findings." + test.method() : test.method();
      String body = body(suite, test);
      SearchResult.Run run =
          new SearchResult.Run(
              () -> new LinkedHashMap<>(Map.of("source", new InputValue.Word(body))),
              1,
              false,
              test.disabled() ? RunEnd.Kind.CRASHED : RunEnd.Kind.RETURNED);
      Trace trace = subject.model().trace(test.covered());
      if (!test.showsFault() || !ledger.preview(trace).newlyCovered().isEmpty()) {
        Optional<RunFault> fault =
            Optional.ofNullable(test.result().thrown())
                .filter(_ -> test.showsFault())
                .map(thrown -> RunFault.of(thrown.type()));
        planned.add(
            new SuitePlan.PlannedTest(
                tests.size(),
                name,
                ledger.credit(tests.size(), trace).newlyCovered(),
                !test.showsFault()));
        tests.add(new SearchResult.Test(tests.size(), run, fault, 0, false));
      }
      if (test.showsFault()) {
        key(test, body)
            .filter(seen::add)
            .ifPresent(key -> findings.put(name, finding(key, test, body, run)));
      }
    }
    this.certificates = proofs.get();
  }

  /** The statements of a test. */
  static String body(Suite suite, Suite.Test test) {
    Matcher method =
        Pattern.compile(
                "void " + Pattern.quote(test.method()) + "\\(.*?\\{\\R(.*?)\\R {2}}",
                Pattern.DOTALL)
            .matcher(suite.sources().getOrDefault(test.path(), ""));
    return method.find() ? method.group(1).stripIndent() : "";
  }

  /** A crash leaves no stack trace, so it is placed at the method that the test calls last. */
  private Optional<Findings.Key> key(Suite.Test test, String body) {
    if (!test.disabled()) {
      return Optional.ofNullable(test.result().thrown())
          .flatMap(thrown -> Findings.keyOf(thrown, subject.unit()));
    }
    String call = body.substring(body.lastIndexOf('\n') + 1);
    int line =
        subject.unit().methods().stream()
            .filter(each -> call.contains("." + each.name() + "(") && !each.lines().isEmpty())
            .mapToInt(each -> each.lines().first())
            .findFirst()
            .orElse(0);
    return Optional.of(new Findings.Key(Findings.CRASH, line, test.method()));
  }

  private SearchResult.Fault finding(
      Findings.Key key, Suite.Test test, String body, SearchResult.Run run) {
    String message =
        Optional.ofNullable(test.result().thrown())
            .map(thrown -> thrown.message().replaceAll("\\p{Cntrl}", " "))
            // The JVM goes on with the modules and loaders of both classes.
            .map(text -> text.replaceFirst("( cannot be cast to class \\S+) \\(.*", "$1"))
            .orElse("its test is disabled");
    return new SearchResult.Fault(
        key.type().replaceFirst(".*\\.", ""),
        subject.model().at(key.line()),
        message.strip(),
        run,
        FaultNeed.statedIn(body).map(ClassOutcome::rank).orElse(Rank.FAULT));
  }

  private static Rank rank(FaultNeed need) {
    return switch (need) {
      case STATE -> Rank.STATE;
      case INTERNAL -> Rank.INTERNAL;
      case INPUT -> Rank.INPUT;
      case ANSWER -> Rank.STUB;
      case EXTREME -> Rank.EXTREME;
      case NULL -> Rank.NULL;
      case UNSET -> Rank.UNSET;
    };
  }

  /** The most likely faults come first. */
  private List<Map.Entry<String, SearchResult.Fault>> ranked() {
    return findings.entrySet().stream()
        .sorted(
            Map.Entry.comparingByValue(
                Comparator.comparing(SearchResult.Fault::rank)
                    .thenComparing(it -> !it.kind().equals(Findings.CRASH))))
        .toList();
  }

  @Override
  public Report.Header header() {
    return header;
  }

  @Override
  public SearchResult found() {
    return new SearchResult(
        tests,
        ranked().stream().map(Map.Entry::getValue).toList(),
        List.of(),
        List.of(),
        Map.of(),
        new Report.Effort(0, 0, 0, 0, 0, 0, Optional.empty()));
  }

  @Override
  public SuiteUnit unit() {
    return unit;
  }

  @Override
  public SuitePlan plan() {
    return new SuitePlan(planned, ranked().stream().map(Map.Entry::getKey).toList(), false);
  }

  @Override
  public List<String> notes() {
    return notes;
  }

  @Override
  public List<OutputFile> certificates() {
    return certificates;
  }

  @Override
  public Map<Integer, MutantRun> runMutants(SuitePlan plan, Delivered delivered) {
    return subject.runMutants(suite, mutantBudget.get());
  }

  @Override
  public Delivered deliver(SuitePlan plan) {

    return new Delivered(files, Map.of(), Optional.empty());
  }
}
