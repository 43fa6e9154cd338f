package org.farkas.certificate;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a certificate that a team commits: enough for the checker to confirm the claims
 * again, and nothing that changes with a line number or a path. No verdict rests on it.
 *
 * @param entry the function whose runs the proof is about
 * @param targets the keys of the claimed targets, sorted
 * @param argument only what the checker takes from it; ranges are computed again
 */
@NullMarked
public record ProofHint(String entry, List<String> targets, Certificate.Argument argument) {
  public ProofHint {
    targets = targets.stream().sorted().distinct().toList();
    argument =
        switch (argument) {
          case Certificate.Exhaustion _ -> Certificate.Exhaustion.WITHOUT_TREE;
          case Certificate.Intervals _ -> new Certificate.Intervals(List.of());
          case Certificate.KInduction induction ->
              new Certificate.KInduction(
                  induction.window(), induction.iterations(), List.of(), induction.loopFacts());
          case Certificate.Unrolling _, Certificate.Invariant _ -> argument;
        };
  }
}
