package org.farkas.app.project.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.certify.ListedSurroundings;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.certificate.json.CertificateReader;
import org.farkas.criteria.Contradiction;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.job.ExitStatus;
import org.farkas.model.RunEnd;
import org.farkas.replay.store.SuiteStore;
import org.farkas.search.Candidate;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the tests that reach what a function's own search has proved infeasible for all its calls.
 * A proof about a helper is left out, because it is only about the calls of one caller.
 */
@NullMarked
final class ProofsAgainstTests {
  private final OpenModule module;
  private final List<Contradiction> ofExistingTests = new ArrayList<>();

  /** The hash of the present program, by the flags that a certificate has stored. */
  private final Map<List<String>, String> programHashes = new HashMap<>();

  /** Compares the stored certificates with the existing tests, before a search replaces them. */
  ProofsAgainstTests(OpenModule module) {
    this.module = module;
    module
        .options
        .otherTests(module.engine.source())
        .ifPresent(tests -> module.functions.forEach(function -> addStored(function, tests)));
  }

  private void addStored(String function, ExistingCoverage tests) {
    Path folder = module.layout.resolve(ProjectLayout.function(module.name, function));
    for (Path file : ProjectFiles.below(folder.resolve(CertificateFiles.FOLDER), ".json")) {
      try {
        List<Contradiction> found = contradictions(Files.readString(file), function, tests);
        if (found.isEmpty() || !hasUndefinedBehaviour(folder)) {
          ofExistingTests.addAll(found);
        } else {
          module.user.note(
              "warning: %s; the test may have the undefined behaviour that Farkas found in %s"
                  .formatted(found.getFirst(), module.engine.source().shownName(function)));
        }
      } catch (IOException | DiagnosticException e) {
        DebugLog.failure("cannot read the proofs of " + function, e); // certify reports it
      }
    }
  }

  private List<Contradiction> contradictions(String text, String function, ExistingCoverage tests) {
    Certificate certificate = CertificateReader.read(text);
    Optional<Criterion> criterion =
        Optional.of(CertificateReader.readBasis(text))
            .filter(this::isAboutThisProgram)
            .flatMap(basis -> Criteria.named(basis.criterion()));
    if (criterion.isEmpty()
        || !CertificateDigest.intact(text)
        || ListedSurroundings.unaccepted(certificate, module.engine.source())
        || !Contradiction.holdsForAllCalls(certificate.assumptions())) {
      return List.of();
    }
    return Contradiction.between(
        tests,
        Ledger.of(module.engine.source(), criterion.get(), Set.of(function)),
        function + "/" + certificate.id(),
        certificate.claims().stream().map(Certificate.Claim::target).collect(Collectors.toSet()));
  }

  /** The build of the tests may have other flags, as long as the preprocessed text is the same. */
  private boolean isAboutThisProgram(CertificateBasis basis) {
    return programHashes
        .computeIfAbsent(basis.flags(), module.engine::programHash)
        .equals(basis.programHash());
  }

  /**
   * Whether a stored test has a fault that the native run survives; such a test stores no results.
   * Proofs end at the fault, but an existing test would go on.
   */
  private static boolean hasUndefinedBehaviour(Path folder) {
    Path inputs = folder.resolve(InputsFile.PATH);
    return Files.exists(inputs)
        && SuiteStore.read(inputs).tests().stream()
            .anyMatch(test -> test.end().equals(RunEnd.RETURNED) && test.results().isEmpty());
  }

  /** Compares the proofs of this run with its tests, and reports all contradictions. */
  ExitStatus report(Map<String, FunctionSearch> searches) {
    List<Contradiction> all = new ArrayList<>(ofExistingTests);
    Ledger ledger = module.searchLedger(Set.copyOf(module.functions));
    List<String> units = new ArrayList<>();
    for (FunctionSearch search : searches.values()) {
      for (Candidate test : search.result().tests()) {
        ledger.credit(units.size(), test.usable());
        units.add(search.name());
      }
    }
    for (Target target : ledger.targets()) {
      FunctionSearch own = searches.get(target.function());
      if (own != null
          && own.result().verdicts().get(target) instanceof Verdict.Infeasible proof
          && Contradiction.holdsForAllCalls(proof.assumptions())
          && ledger.verdict(target) instanceof Verdict.Covered covered) {
        String unit = module.engine.source().shownName(units.get(covered.tests().first()));
        String certificate = own.name() + "/" + proof.certificate();
        all.add(new Contradiction(target, certificate, "a test of " + unit, false));
      }
    }
    return all.isEmpty() ? ExitStatus.DECIDED : module.user.failed("", Contradiction.error(all));
  }
}
