package org.farkas.app.certify;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.PairTarget;
import org.farkas.job.output.ResultFolders;
import org.farkas.model.Assumption;
import org.farkas.report.json.ResultReader;
import org.farkas.report.json.StoredResult;
import org.farkas.source.EntryKind;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that the certificates of a module's functions bear out its infeasible verdicts: one for a
 * direct call of the target's function, or one for each entry point that calls it.
 */
@NullMarked
final class ModuleVerdictCheck {
  private final Path folder;

  /**
   * The verdicts without a certificate for a direct call, each with the functions that have one.
   */
  private final Map<StoredResult.Item, Set<String>> pending = new LinkedHashMap<>();

  private ModuleVerdictCheck(Path folder) {
    this.folder = folder;
  }

  /**
   * Reads a module's result.
   *
   * @param certificates by the folders of functions
   */
  static ModuleVerdictCheck of(Path module, Map<Path, List<Certificate>> certificates) {
    ModuleVerdictCheck check = new ModuleVerdictCheck(module);
    List<Certificate> own =
        ResultFolders.in(module).stream()
            .flatMap(each -> certificates.getOrDefault(each, List.of()).stream())
            .toList();
    for (StoredResult.Item item :
        ResultReader.read(module).map(StoredResult::items).orElse(List.of())) {
      if (item.infeasible() && !item.outcome().equals(PairTarget.OUTCOME)) {
        List<Certificate> proofs =
            own.stream().filter(each -> StoredVerdicts.bearsOut(each, item)).toList();
        Set<String> proved = functionsOf(proofs.stream());
        // A call of one function includes the callbacks that it causes.
        Set<String> withCallbacks =
            functionsOf(
                proofs.stream()
                    .filter(
                        it -> it.checked().filter(Certificate.Checked::ownCallsOnly).isEmpty()));
        if (item.function().filter(proved::contains).isEmpty()
            && !isLimitedTo(item, withCallbacks)) {
          check.pending.put(item, proved);
        }
      }
    }
    return check;
  }

  private static Set<String> functionsOf(Stream<Certificate> certificates) {
    return certificates.map(it -> EntryKind.of(it.function()).unit()).collect(Collectors.toSet());
  }

  /** Whether a verdict says that it is only about the calls of some of these functions. */
  private static boolean isLimitedTo(StoredResult.Item item, Set<String> functions) {
    List<String> limits =
        item.assumptions().stream()
            .filter(it -> it.startsWith(Assumption.Kind.ONLY_CALLS.text()))
            .toList();
    return !limits.isEmpty()
        && limits.stream()
            .allMatch(
                limit ->
                    functions.stream().anyMatch(it -> Assumption.onlyCallsOf(it).statedBy(limit)));
  }

  Path folder() {
    return folder;
  }

  /**
   * Accepts the verdicts for which the source has no further caller, or no callback that counts.
   */
  void checkCallers(
      BiPredicate<String, Set<String>> allCallers, Predicate<String> mayBeCalledBack) {
    pending
        .entrySet()
        .removeIf(
            each ->
                each.getKey().function().filter(mayBeCalledBack.negate()).isPresent()
                    && isLimitedTo(each.getKey(), each.getValue()));
    pending
        .entrySet()
        .removeIf(each -> allCallers.test(each.getKey().function().orElse(""), each.getValue()));
  }

  List<String> uncertified() {
    return pending.keySet().stream().map(item -> folder.getFileName() + ": " + item.id()).toList();
  }
}
