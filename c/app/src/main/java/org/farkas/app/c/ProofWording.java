package org.farkas.app.c;

import java.util.List;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ExplorationTree;
import org.farkas.source.EntryKind;
import org.jspecify.annotations.NullMarked;

/** Says in words how a certificate argues. */
@NullMarked
final class ProofWording {
  private ProofWording() {}

  static String of(Certificate certificate) {
    String function = EntryKind.of(certificate.function()).unit();
    return "No call of %s reaches this target. %s"
        .formatted(function, argument(certificate.argument()));
  }

  private static String argument(Certificate.Argument argument) {
    return switch (argument) {
      case Certificate.Exhaustion each when each.tree().nodes().isEmpty() ->
          "Farkas checked every path with symbolic inputs. Each path ends without the target, or"
              + " has conditions that contradict each other.";
      case Certificate.Exhaustion each ->
          "Farkas followed every path with symbolic inputs (branch points: %d). Each path ends without the target, cannot get to it any more, or has conditions that contradict each other."
              .formatted(
                  each.tree().nodes().stream()
                      .filter(node -> node.state() instanceof ExplorationTree.Forked)
                      .count());
      case Certificate.Unrolling each ->
          "Farkas wrote all paths as one formula, with an unrolling limit of %d for loops. A solver showed that no input satisfies the target.%s"
              .formatted(each.iterations(), invariants(each.loopFacts()));
      case Certificate.KInduction each ->
          "The proof is by k-induction with k = %d. The first iterations of the loops do not reach the target. If k iterations in a row do not reach it, the next one does not either.%s"
              .formatted(each.window(), invariants(each.loopFacts()));
      case Certificate.Intervals _ ->
          "Farkas computed a range for each integer on the paths to it. No statement leaves these"
              + " ranges, and they exclude the target.";
      case Certificate.Invariant each when each.facts().isEmpty() ->
          "The conditions on each path to it contradict each other, whatever the loops before it"
              + " compute.";
      case Certificate.Invariant each ->
          "Farkas found an inductive invariant %s. It holds at the start, every step keeps it, and it excludes the target."
              .formatted(
                  switch (each.method()) {
                    case REFINEMENT -> "by abstraction refinement";
                    case INVARIANTS -> "for the loops";
                  });
    };
  }

  private static String invariants(List<String> facts) {
    return facts.isEmpty()
        ? ""
        : " Loop invariants hold for the later iterations; the certificate lists them.";
  }
}
