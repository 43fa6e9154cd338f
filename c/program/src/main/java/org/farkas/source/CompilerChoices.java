package org.farkas.source;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Functions whose meaning C leaves to the compiler in part, by their IR names.
 *
 * @param wideBitFields those with bit-fields in expressions that are wider than {@code int}, on
 *     whose type there compilers disagree
 * @param wideEnumerators those with constants of enumerations that {@code int} is too small for, of
 *     which compilers make different types
 * @param evaluationOrder those with expressions whose outcome may depend on which operand is
 *     evaluated first (C11 6.5p3, 6.5.2.2p10)
 * @param padding those that initialise objects of their own with padding at which the file may look
 *     (C11 6.2.6.1p6)
 * @param openEnds those that may reach their closing brace, where only a function with the name
 *     {@code main} has a result (C11 6.9.1p12, 5.1.2.2.3)
 * @param targetDifferences those that may mean something else in the real build or on the embedded
 *     target, each with the reason
 */
public record CompilerChoices(
    Set<String> wideBitFields,
    Set<String> wideEnumerators,
    Set<String> evaluationOrder,
    Set<String> padding,
    Set<String> openEnds,
    Map<String, String> targetDifferences) {
  /** Nothing of that kind. */
  public static final CompilerChoices NONE =
      new CompilerChoices(Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), Map.of());

  public CompilerChoices {
    wideBitFields = Set.copyOf(wideBitFields);
    wideEnumerators = Set.copyOf(wideEnumerators);
    evaluationOrder = Set.copyOf(evaluationOrder);
    padding = Set.copyOf(padding);
    openEnds = Set.copyOf(openEnds);
    targetDifferences = Map.copyOf(targetDifferences);
  }

  /** These and those of another file. */
  public CompilerChoices and(CompilerChoices other) {
    Map<String, String> differences = new HashMap<>(other.targetDifferences);
    differences.putAll(targetDifferences);
    return new CompilerChoices(
        both(wideBitFields, other.wideBitFields),
        both(wideEnumerators, other.wideEnumerators),
        both(evaluationOrder, other.evaluationOrder),
        both(padding, other.padding),
        both(openEnds, other.openEnds),
        differences);
  }

  /** The same of functions that have other names. */
  public CompilerChoices renamed(UnaryOperator<Set<String>> names) {
    Map<String, String> differences = new HashMap<>();
    targetDifferences.forEach(
        (function, why) ->
            names.apply(Set.of(function)).forEach(name -> differences.put(name, why)));
    return new CompilerChoices(
        names.apply(wideBitFields),
        names.apply(wideEnumerators),
        names.apply(evaluationOrder),
        names.apply(padding),
        names.apply(openEnds),
        differences);
  }

  /** Whether numbers in a function's expressions may have other types than clang gives them. */
  public boolean ofTypes(String function) {
    return wideBitFields.contains(function) || wideEnumerators.contains(function);
  }

  private static Set<String> both(Set<String> one, Set<String> other) {
    Set<String> all = new HashSet<>(one);
    all.addAll(other);
    return all;
  }
}
