package org.farkas.proof.same;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/** The internal variables that have only got another name, or have become constants. */
@NullMarked
final class ChangedVariables {
  private final Version before;
  private final Version after;
  private final ChangedSymbols changes;

  /** By either name, the old one. */
  private final Map<String, String> renamed = new HashMap<>();

  /**
   * Any one-to-one pairing of variables with equal definitions is sound, because all their users
   * have changed and need proofs. The order of their definitions only makes proofs likely.
   */
  ChangedVariables(Version before, Version after, ChangedSymbols changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    List<Global> added = new ArrayList<>(onlyIn(after, before));
    for (Global old : onlyIn(before, after)) {
      added.stream()
          .filter(
              it -> it.sizeBytes() == old.sizeBytes() && hash(after, it).equals(hash(before, old)))
          .findFirst()
          .ifPresent(
              it -> {
                added.remove(it);
                renamed.put(it.name(), old.name());
                renamed.put(old.name(), old.name());
              });
    }
  }

  /** A variable with an address in its initial value may lead to changed code. */
  private static List<Global> onlyIn(Version own, Version other) {
    return own.module().globals().values().stream()
        .filter(it -> it.internal() && !it.constant() && own.definitions().containsKey(it.name()))
        .filter(it -> !other.definitions().containsKey(it.name()))
        .filter(it -> it.initialiser().filter(value -> value.relocations().isEmpty()).isPresent())
        .toList();
  }

  private static String hash(Version version, Global variable) {
    return Objects.requireNonNull(version.definitions().get(variable.name())).hash();
  }

  Optional<String> sharedName(String name) {
    return Optional.ofNullable(renamed.get(name));
  }

  /** Whether the other version has no such variable to write, and this one only reads it. */
  boolean isOnlyRead(Version version, String name) {
    Global own = version.module().globals().get(name);
    Global other = (isBefore(version) ? after : before).module().globals().get(name);
    return own != null
        && own.internal()
        && !renamed.containsKey(name)
        && changes.edited().contains(name)
        && (other == null || other.constant())
        && version.definitions().entrySet().stream()
            .filter(it -> it.getValue().uses().contains(name))
            .allMatch(
                it -> version.body(it.getKey()).filter(body -> onlyReads(body, name)).isPresent());
  }

  @SuppressWarnings("ReferenceEquality") // comparing whole programs would be slow
  private boolean isBefore(Version version) {
    return version == before;
  }

  private static boolean onlyReads(Function user, String name) {
    Set<Value> derived = new HashSet<>();
    Predicate<Value> isAddress =
        it -> derived.contains(it) || Operands.variablesIn(it).anyMatch(name::equals);
    for (int known = -1; known < derived.size(); ) {
      known = derived.size();
      user.instructions()
          .forEach(
              it -> {
                if (it instanceof Instruction.PointerAdd step && isAddress.test(step.base())) {
                  derived.add(step.result());
                }
              });
    }
    long allowed =
        user.instructions()
            .filter(
                it ->
                    (it instanceof Instruction.PointerAdd step && isAddress.test(step.base()))
                        || (it instanceof Instruction.Load load
                            && !load.isVolatile()
                            && isAddress.test(load.address())))
            .count();
    return !user.holdsUnsupported()
        && user.blocks().stream().flatMap(Operands::of).filter(isAddress).count() == allowed;
  }
}
