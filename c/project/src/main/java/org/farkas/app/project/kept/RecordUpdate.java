package org.farkas.app.project.kept;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.SuiteRecord.Entry;
import org.farkas.app.committed.SuiteRecord.Fact;
import org.farkas.app.committed.SuiteRecord.Section;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.search.ReadSearch;
import org.farkas.certificate.ProofHint;
import org.farkas.certificate.json.ProofHintJson;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan.PlannedTest;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.store.CompactScenario;
import org.farkas.report.Remark;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the record of a delivered suite. What depends on the luck of a search changes only together
 * with the tests of its function, or with a new verdict.
 */
@NullMarked
public final class RecordUpdate {
  private final SuiteUpdate update;
  private final SuiteReview review;
  private final SuiteText text;
  private final SortedMap<String, Section> sections = new TreeMap<>();

  /** The functions that are new, or of which a new test covers something. */
  private final Set<String> changed = new HashSet<>();

  private RecordUpdate(SuiteUpdate update) {
    this.update = update;
    this.review = update.kept.review;
    this.text = update.result.map(Draft::text).orElse(SuiteText.EMPTY);
  }

  /**
   * The file.
   *
   * @param ledger has the verdicts
   * @param proofs by function, those that the verdicts need
   */
  public static OutputFile of(
      SuiteUpdate update, Ledger ledger, Function<String, List<ProofHint>> proofs) {
    ModuleCode code = update.kept.review.code;
    return OutputFile.text(
        RecordFile.path(code.source().name()),
        RecordFile.text(new RecordUpdate(update).record(ledger, proofs)),
        false);
  }

  private Section section(String function) {
    return sections.computeIfAbsent(function, _ -> Section.of(Signature.named(function)));
  }

  private SuiteRecord record(Ledger ledger, Function<String, List<ProofHint>> proofs) {
    ChosenFunctions functions = review.code.functions();
    review.declarations.functions.stream()
        .filter(
            it ->
                functions.counted().contains(it.name())
                    || update.kept.section(it.name()).findAny().isPresent())
        .forEach(it -> sections.put(it.name(), Section.of(it)));
    changed.addAll(functions.searched());
    if (update.kept.committed.isPresent()) {
      changed.retainAll(sections.keySet());
      review.record.sections().forEach(it -> changed.remove(it.function().name()));
      // A section without a signature has no lines for faults and open targets either.
      update.kept.committed.get().record().sections().stream()
          .map(Section::function)
          .filter(it -> it.equals(Signature.named(it.name())))
          .map(Signature::name)
          .filter(it -> sections.containsKey(it) && functions.searched().contains(it))
          .forEach(changed::add);
    }
    review.record.sections().forEach(this::keepTests);
    update.added.forEach(
        (name, test) -> {
          add(name, update.run(test).inputs());
          changed.add(update.run(test).inputs().kind().unit());
          test.reasons().forEach(it -> changed.add(it.function()));
        });
    review.record.sections().forEach(this::keepIfLeftOut);
    addOtherInputs();
    addVolatileTests();
    addHints(ledger, proofs);
    addConstants();
    ModuleHeader now = review.code.header();
    return new SuiteRecord(
            new ModuleHeader(
                    now.root(),
                    now.file(),
                    now.headers(),
                    update.build().stream().toList(),
                    now.program(),
                    now.allCalls(),
                    now.stubbed())
                .json(),
            review.declarations.typesIn(text),
            (update.kept.rewrites ? Ownership.NONE : review.team).generatedIn(text),
            List.copyOf(sections.values()))
        .ordered(review.record, functions.all());
  }

  /** A function that the run leaves out keeps its proofs, and the inputs of its faults. */
  private void keepIfLeftOut(Section old) {
    String function = old.function().name();
    ChosenFunctions functions = review.code.functions();
    if (!functions.leavesOut(function)) {
      return;
    }
    changed.remove(function);
    Section section = sections.computeIfAbsent(function, _ -> Section.of(old.function()));
    for (Fact kind : old.facts().keySet()) {
      if (kind != Fact.OPEN || !functions.counted().contains(function)) {
        old.all(kind).forEach(it -> section.add(kind, it));
      }
    }
  }

  private void keepTests(Section old) {
    String function = old.function().name();
    for (Entry each : old.entries()) {
      if (text.tests().contains(each.name()) && !update.added.containsKey(each.name())) {
        Section section = sections.computeIfAbsent(function, _ -> Section.of(old.function()));
        Optional<InputVector> inputs =
            Optional.ofNullable(review.runs.clean.get(each.name())).map(Candidate::inputs);
        Entry entry =
            inputs.filter(_ -> each.id().isEmpty()).map(it -> entry(each.name(), it)).orElse(each);
        section.entries().add(entry.withStamp(stamp(each)));
        inputs
            .filter(_ -> old.all(Fact.ENTRY).isEmpty())
            .filter(_ -> each.id().isEmpty())
            .ifPresent(this::addEntry);
        old.all(Fact.UNCOMPARED).stream()
            .filter(each.name()::equals)
            .forEach(it -> section.add(Fact.UNCOMPARED, it));
      }
    }
    if (sections.containsKey(function)) {
      old.all(Fact.ENTRY).stream()
          .filter(it -> review.code.engine().source().function(it).isPresent())
          .forEach(it -> section(function).add(Fact.ENTRY, it));
      update
          .kept
          .deleted
          .getOrDefault(function, Set.of())
          .forEach(it -> section(function).add(Fact.DELETED, it));
    }
  }

  private Entry entry(String name, InputVector inputs) {
    Optional<Scenario> scenario = Scenario.of(inputs, review.code.engine().source());
    return new Entry(
        name,
        scenario.map(Scenario::id).orElse(""),
        name.isEmpty() ? "" : text.stampOf(name),
        scenario
            .map(it -> CompactScenario.write(it, review.declarations.called(inputs.kind().unit())))
            .orElse(JsonNodeFactory.instance.nullNode()));
  }

  private void add(String name, InputVector inputs) {
    section(inputs.kind().unit()).entries().add(entry(name, inputs));
    addEntry(inputs);
    if (update.remarks.get(name) instanceof Remark.NotCompared) {
      section(inputs.kind().unit()).add(Fact.UNCOMPARED, name);
    }
  }

  private void addEntry(InputVector inputs) {
    inputs.kind().prepared().ifPresent(it -> section(it.unit()).add(Fact.ENTRY, it.name()));
  }

  /** With these, a fresh clone knows the faults, and the targets that no test can hold. */
  private void addOtherInputs() {
    review.record.sections().stream()
        .filter(
            it ->
                sections.containsKey(it.function().name())
                    && !changed.contains(it.function().name()))
        .forEach(
            old ->
                old.entries().stream()
                    .filter(it -> it.name().isEmpty())
                    .forEach(section(old.function().name()).entries()::add));
    Stream.concat(
            update.plan.tests().stream()
                .filter(it -> !text.tests().contains(it.name()))
                .map(it -> update.run(it).inputs()),
            update.found.findings().stream().map(Finding::inputs))
        .filter(it -> changed.contains(it.kind().unit()) && !update.kept.isDeleted(it))
        .forEach(it -> add("", it));
  }

  private void addVolatileTests() {
    for (Section old : review.record.sections()) {
      Section kept = sections.getOrDefault(old.function().name(), Section.of(old.function()));
      review.volatileTests.keep(old, kept, update.kept.removed);
      if (!kept.entries().isEmpty()) {
        sections.put(old.function().name(), kept);
      }
    }
    update.plan.tests().stream()
        .filter(PlannedTest::clean)
        .map(it -> update.run(it).inputs())
        .filter(ReadSearch::needsValues)
        .filter(it -> !update.kept.hasChangedVolatileTests(it.kind().unit()))
        .forEach(
            it -> {
              review.volatileTests.add(section(it.kind().unit()), entry("", it));
              addEntry(it);
            });
  }

  /** A section without them gets them only together with new tests. */
  private void addConstants() {
    DecisionConstants constants = new DecisionConstants(review.code);
    sections.forEach(
        (function, section) -> {
          if (!review.code.functions().leavesOut(function)
              && (changed.contains(function)
                  || update
                      .kept
                      .section(function)
                      .anyMatch(it -> !it.all(Fact.CONSTANT).isEmpty()))) {
            constants.addTo(section);
          }
        });
  }

  private void addHints(Ledger ledger, Function<String, List<ProofHint>> proofs) {
    OpenTargets hints = new OpenTargets(review.code);
    Set<Target> open = new HashSet<>(ledger.targets());
    update.plan.tests().stream()
        .filter(it -> text.tests().contains(it.name()))
        .forEach(it -> open.removeAll(ledger.satisfiedBy(ledger.observations(it.test()))));
    Predicate<Target> proved = it -> ledger.verdict(it) instanceof Verdict.Infeasible;
    for (String function : review.code.functions().counted()) {
      Set<Target> before =
          changed.contains(function)
                  || review.code.functions().leavesOut(function)
                  || !update.kept.removed.isEmpty()
                  || !review.team.deleted().isEmpty()
              ? open
              : update
                  .kept
                  .section(function)
                  .findFirst()
                  .map(hints::of)
                  .orElse(Optional.of(Set.of()))
                  .orElse(open);
      hints
          .text(function, proved.negate().and(before::contains))
          .ifPresent(it -> section(function).add(Fact.OPEN, it));
      proofs
          .apply(function)
          .forEach(it -> section(function).add(Fact.INFEASIBLE, ProofHintJson.write(it, function)));
    }
  }

  /**
   * A test with only a comment of the team may have followed a declaration; its code stays ours.
   */
  private String stamp(Entry test) {
    if (!review.team.tests().contains(test.name())) {
      return text.stampOf(test.name());
    }
    String code = text.codeOf(test.name());
    return review.team.recoded().contains(test.name())
        ? test.stamp()
        : code + test.stamp().substring(code.length());
  }
}
