package org.farkas.app.jvm.kept;

import java.util.List;
import java.util.stream.Collectors;
import org.farkas.base.json.RecordJson;
import org.farkas.jvm.classes.LoopFact;
import org.jspecify.annotations.NullMarked;

/**
 * A line of {@link ClassFiles#PROOFS}: what the checker needs to confirm the dead branches of one
 * method again. No verdict rests on it.
 *
 * @param method its class, name and descriptor
 * @param targets the last parts of their keys, which do not depend on lines
 */
@NullMarked
public record MethodProof(String method, List<String> targets, List<LoopFact> loopFacts) {
  /** Leaves out damaged lines; their targets are searched again. */
  static List<MethodProof> parse(String text) {
    return text.lines()
        .flatMap(line -> RecordJson.read(RecordJson.tree(line), MethodProof.class).stream())
        .filter(it -> !it.loopFacts().contains(null))
        .distinct()
        .toList();
  }

  /** One line for each method, so that Git merges changes to different methods. */
  static String text(List<MethodProof> proofs) {
    return proofs.stream()
        .map(it -> RecordJson.node(it) + "\n")
        .sorted()
        .collect(Collectors.joining());
  }
}
