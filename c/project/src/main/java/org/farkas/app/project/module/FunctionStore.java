package org.farkas.app.project.module;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.delivery.StoredSeeds;
import org.farkas.app.project.function.Stage;
import org.farkas.app.project.kept.KeptSuite;
import org.farkas.app.project.store.Fingerprint;
import org.farkas.app.project.store.FunctionState;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.json.CertificateJson;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Verdict;
import org.farkas.job.output.OutputFile;
import org.farkas.proof.BuildCheck;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.SuiteStore;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.source.language.Language.Trait;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** The folder of one function: its tests as data, its certificates, and the state of its search. */
@NullMarked
final class FunctionStore {

  private final OpenModule module;
  private final String function;
  private final GenerateOptions options;
  private final Ledger scope;

  private final String folder;
  private Fingerprint fingerprint = new Fingerprint("", "");

  /** That of a new function is not needed before its result is written. */
  private boolean fingerprintIsDue;

  private boolean unchanged;
  private boolean held;

  private boolean restoredKills;

  /** The inputs of the tests in the module's suite, once it is chosen. */
  private Optional<Set<InputVector>> chosen = Optional.empty();

  /** What the folder holds; it is not written twice. */
  private Optional<FunctionResult> written = Optional.empty();

  private Map<String, Candidate> writtenTests = Map.of();

  FunctionStore(OpenModule module, String function, GenerateOptions options, Ledger scope) {
    this.module = module;
    this.function = function;
    this.options = options;
    this.scope = scope;

    this.folder = ProjectLayout.function(module.name, function);
  }

  /** Whether the function has the fingerprint of the result that an earlier run has stored. */
  boolean unchanged() {
    return unchanged && !held;
  }

  /** Whether {@link #restore} has given the tests the kills that they had in the earlier run. */
  boolean restoredKills() {
    return restoredKills;
  }

  /** Takes note of the inputs of the tests in the module's suite, for the next {@link #write}. */
  void chosen(Set<InputVector> suite) {
    chosen = Optional.of(suite);
  }

  /** Until {@link #release}, nothing is written, and stored tests may give other results. */
  void hold() {
    held = true;
  }

  void release(FunctionResult result) {
    held = false;
    write(result);
  }

  /** What is left of the stored result: all of it, only its tests, or nothing. */
  FunctionResult restore(Budget whole) {
    Path path = module.layout.resolve(folder);
    fingerprintIsDue = !Files.exists(path);
    if (!fingerprintIsDue) {
      fingerprint = fingerprint();
    }
    Optional<FunctionState> state = FunctionState.read(path);
    Optional<StoredSuite> suite = suite(path.resolve(InputsFile.PATH));
    unchanged =
        state.filter(each -> each.fingerprint().code().equals(fingerprint.code())).isPresent();
    StrategyResult confirmed =
        confirmed(
            suite,
            unchanged && !state.orElseThrow().finishedStages().contains(Stage.SHRINKING)
                ? UnitEngine.Simplification.later(whole)
                : UnitEngine.Simplification.ofFindings(whole.ofWork(0)),
            whole);

    Optional<List<Candidate>> withKills =
        suite
            .filter(_ -> unchanged())
            .flatMap(
                each ->
                    module
                        .roles()
                        .restore(confirmed.candidates(), each, state.orElseThrow().roles()));
    restoredKills = withKills.isPresent();
    FunctionResult tests =
        new FunctionResult(
            FunctionResult.numbered(withKills.orElse(confirmed.candidates())),
            confirmed.findings(),
            confirmed.requiredPreconditions(),
            confirmed.mismatches(),
            List.of(),
            Map.of(),
            FunctionResult.NONE.progress());
    return unchanged
        ? new StoredVerdicts(module, scope, fingerprint).addedTo(tests, state.orElseThrow(), path)
        : tests;
  }

  /** The runs of the committed tests, and then those of the other stored inputs. */
  private StrategyResult confirmed(
      Optional<StoredSuite> cached, UnitEngine.Simplification then, Budget whole) {
    KeptSuite committed = module.suite();
    Stream<InputVector> stored =
        cached.stream()
            .flatMap(each -> each.tests().stream())
            .filter(test -> !committed.isTaken(test.id()))
            .flatMap(test -> test.fitted(module.engine.source()).inputs().stream());
    StoredSeeds seeds = seeds();
    List<InputVector> inputs =
        Stream.of(stored, committed.otherInputsOf(function).stream(), seeds.inputs().stream())
            .flatMap(each -> each)
            .distinct()
            .filter(each -> committed.testOf(each).isEmpty() && !committed.isDeleted(each))
            .toList();
    StrategyResult others = module.confirm(function, inputs, whole, then);
    seeds.only(inputs::contains).notKept(others).forEach(this::note);
    return others.with(
        Stream.concat(committed.runsOf(function).stream(), others.candidates().stream()).toList(),
        others.findings(),
        others.mismatches());
  }

  private Fingerprint fingerprint() {
    List<String> settings = new ArrayList<>(module.options.settingsOf(function));
    settings.addAll(module.paths.flags());
    scope.targets().forEach(target -> settings.add(module.key(target)));
    // In C++ they follow from the code and the settings, and take long to find.
    if (!module.has(Trait.GENERATED_ENTRIES)) {
      module
          .engine
          .assumptions(function, options.shapes(), options.precondition())
          .forEach(each -> settings.add(each.toString()));
    } else {
      module.engine.source().dataModel().proofObstacle().ifPresent(settings::add);
    }
    // Whether a proof holds also depends on the build.
    new BuildCheck(module.engine.checkable(function, options.shapes(), options.precondition()))
        .doubt()
        .filter(_ -> module.engine.source().dataModel().proofObstacle().isEmpty())
        .ifPresent(settings::add);
    List<UnitCode> units =
        Stream.concat(Stream.of(function), options.precondition().stream())
            .map(each -> module.engine.unit(each, options.shapes()))
            .collect(Collectors.toCollection(ArrayList::new));
    units.addAll(module.engine.preparedUnits(function, options.shapes()));
    return Fingerprint.of(module.engine.program(), units, settings);
  }

  private Optional<StoredSuite> suite(Path file) {
    try {
      return Files.exists(file) ? Optional.of(SuiteStore.read(file)) : Optional.empty();
    } catch (DiagnosticException e) {
      module.user.note(
          function + ": " + e.diagnostic().message() + "; its tests are generated again");
      return Optional.empty();
    }
  }

  /** The tests of {@code --seeds} that the committed suite lacks. */
  private StoredSeeds seeds() {
    Optional<Path> from = options.contract().seeds();
    if (from.isEmpty()) {
      return new StoredSeeds(List.of(), List.of());
    }
    StoredSeeds all = StoredSeeds.of(from.get(), module.engine, function, options);
    all.messages().forEach(this::note);
    if (all.tests().isEmpty()
        && all.messages().isEmpty()
        && module.chosen.named().contains(function)) {
      note("no stored tests of '%s' in %s".formatted(function, from.get()));
    }
    Set<Optional<String>> committed =
        module.suite().runsOf(function).stream()
            .map(it -> id(it.inputs()))
            .collect(Collectors.toSet());
    StoredSeeds seeds = all.only(it -> !committed.contains(id(it)));
    module.kept.addAll(seeds.inputs());
    return seeds;
  }

  private void note(String message) {
    module.user.note(function + ": " + message);
  }

  private Optional<String> id(InputVector inputs) {
    return Scenario.of(inputs, module.engine.source()).map(Scenario::id);
  }

  /** Stores a result. The state comes last. */
  void write(FunctionResult result) {
    if (held) {
      return;
    }
    if (fingerprintIsDue) {
      fingerprintIsDue = false;
      fingerprint = fingerprint();
    }
    if (written
        .filter(
            before ->
                before.tests().equals(result.tests())
                    && before.findings().equals(result.findings())
                    && before.certificates().equals(result.certificates()))
        .isEmpty()) {
      writeTests(result);
      writeCertificates(result);
    }
    module.layout.store(
        folder + "/" + FunctionState.FILE_NAME,
        module.layout.portableJson(RecordJson.write(state(result))));
    written = Optional.of(result);
  }

  private void writeTests(FunctionResult result) {
    Ledger ledger = scope.fresh();
    result.tests().forEach(test -> test.creditTo(ledger));
    SuitePlan plan =
        SuiteSelection.named(
            result.tests().stream().map(Candidate::number).toList(),
            result.tests(),
            result.findings(),
            ledger,
            module,
            /* forReaders= */ false);
    UnitEngine.Delivery delivery =
        new UnitEngine.Delivery(function, options, result.asStrategyResult(), plan);
    OutputFile file = InputsFile.of(delivery, module.engine, module.paths);
    module.layout.out().store(new OutputFile(folder + "/" + file.path(), file.content(), false));
    writtenTests = new HashMap<>();
    plan.tests().forEach(each -> writtenTests.put(each.name(), result.tests().get(each.test())));
  }

  private void writeCertificates(FunctionResult result) {
    for (Certificate each : result.certificates()) {
      CertificateBasis basis =
          CertificateFiles.basis(
              options,
              module.engine.source(),
              module.paths,
              module.programHash(),
              result.progress().foundWithZ3());
      module.layout.store(
          folder + "/" + CertificateFiles.path(each.id()),
          CertificateJson.write(each, basis, module.layout::portableJson));
    }
    module
        .layout
        .out()
        .retain(
            folder + "/" + CertificateFiles.FOLDER,
            result.certificates().stream()
                .map(each -> each.id() + ".json")
                .collect(Collectors.toSet()));
  }

  private FunctionState state(FunctionResult result) {
    Map<String, FunctionState.Proof> proofs = new HashMap<>();
    Map<String, FunctionState.Open> open = new HashMap<>();
    result
        .verdicts()
        .forEach(
            (target, verdict) -> {
              switch (verdict) {
                case Verdict.Infeasible proof ->
                    proofs.put(
                        module.key(target),
                        new FunctionState.Proof(proof.certificate(), target.id()));
                case Verdict.Open why -> {
                  open.put(
                      module.key(target),
                      new FunctionState.Open(
                          why.kind(), why.text(), why.where(), why.reason().remedy()));
                  result.certificates().stream()
                      .filter(it -> FunctionResult.claims(it, target))
                      .forEach(
                          it ->
                              proofs.put(
                                  module.key(target),
                                  new FunctionState.Proof(it.id(), target.id())));
                }
                case Verdict.Covered _ -> {}
              }
            });
    Map<String, FunctionState.Role> roles = new HashMap<>();
    chosen.ifPresent(
        suite ->
            writtenTests.forEach(
                (name, test) ->
                    roles.put(name, module.roles().of(test, suite.contains(test.inputs())))));
    FunctionResult.Progress progress = result.progress();
    return new FunctionState(
        FunctionState.FORMAT,
        fingerprint,
        module.engine.sourceHash(),
        progress.passes(),
        progress.progressed(),
        progress.finished(),
        progress.foundWithZ3(),
        proofs,
        open,
        result.preconditions(),
        roles,
        progress.stages().stream().sorted().toList());
  }
}
