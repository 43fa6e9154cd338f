package org.farkas.app.project.kept;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Scope;
import org.farkas.job.UnitSelection;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a module that {@code --function} leaves. All lists are in source order.
 *
 * @param named the functions that the user names; empty if all are tested
 * @param counted the functions whose targets count: the named ones, and those in their scope
 * @param all the functions that the module's suite may test
 */
@NullMarked
public record ChosenFunctions(List<String> named, List<String> counted, List<String> all) {
  /**
   * Applies the filter.
   *
   * @param typed the values of {@code --function}
   * @param scopes say which callees of a function count
   * @param own the functions that belong to the module
   * @throws DiagnosticException if a name is ambiguous
   */
  public static ChosenFunctions of(
      ClangEngine engine, List<String> typed, Function<String, Scope> scopes, List<String> own) {
    List<String> named = named(engine, typed);
    if (named.isEmpty()) {
      return new ChosenFunctions(List.of(), List.copyOf(own), List.copyOf(own));
    }
    Set<String> counted = new HashSet<>();
    named.forEach(
        each ->
            counted.addAll(scopes.apply(each).functions(engine.source(), each, engine::callees)));
    Set<String> all = new HashSet<>(own);
    all.addAll(counted);
    return new ChosenFunctions(named, inOrder(engine, counted), inOrder(engine, all));
  }

  /** The unique names of those of the user's functions that a program defines. */
  public static List<String> named(ClangEngine engine, List<String> typed) {
    List<String> defined =
        typed.stream().filter(name -> UnitSelection.defines(engine.source(), name)).toList();
    return defined.isEmpty()
        ? List.of()
        : inOrder(engine, Set.copyOf(UnitSelection.select(engine.source(), defined)));
  }

  private static List<String> inOrder(ClangEngine engine, Set<String> names) {
    return engine.source().functions().stream()
        .map(FunctionInfo::name)
        .filter(names::contains)
        .distinct()
        .toList();
  }

  /** The functions that tests may call. */
  public List<String> searched() {
    return named.isEmpty() ? counted : named;
  }

  /** Whether the run must leave the tests and proofs of a function as they are. */
  public boolean leavesOut(String function) {
    return !named.isEmpty() && !named.contains(function);
  }

  /** The function that the user names, if there is just one. */
  public Optional<String> only() {
    return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
  }
}
