package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.app.project.store.Fingerprint;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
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
        StoredProofs.read(folder, state, byKey, state.fingerprint().equals(fingerprint));
    for (Certificate each : certificates) {
      each.claims()
          .forEach(
              claim ->
                  verdicts.put(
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
}
