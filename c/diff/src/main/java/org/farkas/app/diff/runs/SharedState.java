package org.farkas.app.diff.runs;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.search.UnitCode;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/** Which variables and members a scenario can set in both versions of a function. */
@NullMarked
final class SharedState {
  final ChangedTypes types = new ChangedTypes();

  /** The IR names of the variables that either version uses, and that tests set in both. */
  final Set<String> variables = new HashSet<>();

  /** Those whose values after a run are compared. */
  final Set<String> compared = new HashSet<>();

  /** The names of the variables that each version starts with its own initial value. */
  final Set<String> initial = new HashSet<>();

  /** Whether the versions keep different data, so that only calls can make corresponding states. */
  final boolean differs;

  /** Takes the two versions, and a test for the IR names of variables with another definition. */
  SharedState(UnitCode before, UnitCode after, Predicate<String> edited) {
    types.add(before.function(), after.function());
    Set<String> defined = new HashSet<>();
    boolean added = false;
    boolean replaced = false;
    for (String name :
        Stream.concat(before.variables().stream(), after.variables().stream())
            .distinct()
            .toList()) {
      Optional<VariableInfo> old = variable(before, name);
      Optional<VariableInfo> now = variable(after, name);
      VariableInfo any = now.or(() -> old).orElse(null);
      if (any == null || any.leftToLibrary()) {
        continue;
      }
      boolean fits =
          old.isPresent() && now.isPresent() && types.add(old.get().type(), now.get().type());
      boolean own = Stream.of(old, now).flatMap(Optional::stream).anyMatch(VariableInfo::defined);
      String shown =
          any.enclosingFunction().filter(it -> !it.isEmpty()).map(it -> it + "::").orElse("")
              + any.name();
      if (own) {
        defined.add(shown);
      }
      if (edited.test(name) || (fits ? old.orElseThrow().writable() != any.writable() : own)) {
        initial.add(shown);
        added |= old.isEmpty();
        replaced |= old.isPresent() && !fits;
      } else if (fits) {
        variables.add(name);
      }
    }
    differs =
        added
            || replaced
            || types.hidesAny()
            || !privateMembers(before).equals(privateMembers(after));
    initial.addAll(added || replaced ? defined : Set.of());
    for (String name : variables) {
      if (!replaced || !variable(after, name).orElseThrow().fileLocal()) {
        compared.add(name);
      }
    }
  }

  private static Optional<?> privateMembers(UnitCode unit) {
    return unit.function().entry().map(it -> it.effects().observers().state());
  }

  private static Optional<VariableInfo> variable(UnitCode unit, String name) {
    return unit.source().variables().stream().filter(it -> it.irName().equals(name)).findFirst();
  }
}
