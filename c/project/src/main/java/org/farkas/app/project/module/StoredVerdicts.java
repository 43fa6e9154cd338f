package org.farkas.app.project.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.project.store.Fingerprint;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.StateVariable;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.certificate.json.CertificateReader;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.search.RequiredPrecondition;
import org.jspecify.annotations.NullMarked;

/**
 * Restores the verdicts of a function whose code has not changed.
 *
 * @param fingerprint that of the function now
 */
@NullMarked
record StoredVerdicts(OpenModule module, Ledger scope, Fingerprint fingerprint) {
  FunctionResult addedTo(FunctionResult tests, FunctionState state, Path folder) {
    boolean sameSource = state.sourceHash().equals(module.engine.sourceHash());
    Map<String, Target> byKey =
        scope.targets().stream().collect(Collectors.toMap(module::key, target -> target));
    Map<String, Target> byId =
        scope.targets().stream().collect(Collectors.toMap(Target::id, target -> target));
    Map<Target, Verdict> verdicts = new HashMap<>();
    state
        .open()
        .forEach(
            (key, open) ->
                Optional.ofNullable(byKey.get(key))
                    .ifPresent(target -> verdicts.put(target, open.verdict(sameSource))));
    List<Certificate> certificates =
        certificates(folder, state, byKey, state.fingerprint().equals(fingerprint));
    // A certificate about a limited number of calls leaves its targets open.
    for (Certificate each : certificates) {
      each.claims()
          .forEach(
              claim ->
                  verdicts.putIfAbsent(
                      Objects.requireNonNull(byId.get(claim.target())),
                      new Verdict.Infeasible(each.id(), each.assumptions())));
    }
    List<RequiredPrecondition> preconditions =
        state.preconditions().stream()
            .map(
                each ->
                    new RequiredPrecondition(
                        each.subject(),
                        each.message(),
                        sameSource ? each.where() : SourceSpan.UNKNOWN,
                        each.kind()))
            .toList();
    return new FunctionResult(
        tests.tests(),
        tests.findings(),
        preconditions,
        tests.mismatches(),
        certificates,
        verdicts,
        new FunctionResult.Progress(
            state.passes(),
            state.progressed(),
            state.finished(),
            state.foundWithZ3(),
            state.finishedStages()));
  }

  /**
   * The certificates with the ids and places that their targets have now; other code may have
   * changed.
   *
   * @param targets by their keys
   * @param sameNumbering whether conditions and literals have kept their numbers
   */
  private static List<Certificate> certificates(
      Path folder, FunctionState state, Map<String, Target> targets, boolean sameNumbering) {
    SortedMap<String, Map<String, Target>> claims = new TreeMap<>();
    state
        .proofs()
        .forEach(
            (key, proof) ->
                Optional.ofNullable(targets.get(key))
                    .ifPresent(
                        target ->
                            claims
                                .computeIfAbsent(proof.certificate(), _ -> new HashMap<>())
                                .put(proof.claim(), target)));
    List<Certificate> certificates = new ArrayList<>();
    claims.forEach(
        (id, byOldId) ->
            read(folder.resolve(CertificateFiles.path(id)))
                .filter(each -> sameNumbering || !namesNumbers(each))
                .map(each -> renamed(each, byOldId))
                .ifPresent(certificates::add));
    return certificates;
  }

  private static Optional<Certificate> read(Path file) {
    try {
      String text = Files.readString(file);
      Certificate certificate = CertificateReader.read(text);
      return Optional.of(certificate)
          .filter(it -> it.checked().isPresent() && CertificateDigest.intact(text));
    } catch (IOException | DiagnosticException _) {
      return Optional.empty(); // its targets are searched again
    }
  }

  private static boolean namesNumbers(Certificate certificate) {
    return certificate.argument() instanceof Certificate.Invariant invariant
        && invariant.variables().values().stream()
            .anyMatch(
                each ->
                    each instanceof StateVariable.Condition || each.toString().contains(".str"));
  }

  private static Certificate renamed(Certificate old, Map<String, Target> byOldId) {
    List<Certificate.Claim> claims =
        old.claims().stream()
            .flatMap(claim -> Stream.ofNullable(byOldId.get(claim.target())))
            .map(Certificate.Claim::of)
            .toList();

    return new Certificate(
        old.id(),
        old.file(),
        old.function(),
        claims,
        old.argument(),
        old.assumptions(),
        old.checked());
  }
}
