package org.farkas.app.config;

import java.util.List;
import java.util.Optional;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.job.Suggestions;
import org.farkas.job.UnitSelection;
import org.farkas.job.options.Values;
import org.farkas.search.Precondition;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.ShapeOptions;

/** Checks what the user says of inputs against those that there are, before anything runs. */
public final class ContractCheck {
  private final SourceModel source;
  private final GenerateOptions options;
  private final FunctionSections sections;

  public ContractCheck(SourceModel source, GenerateOptions options, FunctionSections sections) {
    this.source = source;
    this.options = options;
    this.sections = sections;
  }

  /**
   * Checks it for the functions that are to be tested.
   *
   * @throws DiagnosticException category USER
   */
  public void check(List<String> functions) {
    sections.places().forEach(this::function);
    for (FunctionSections.Claim claim : sections.claims()) {
      at(
          claim.where(),
          () ->
              ShapeCheck.check(
                  source,
                  claim.function().map(List::of).orElse(UnitSelection.ownFunctions(source)),
                  claim.shapes(),
                  claim.function().map(f -> sections.of(f, options)).orElse(options).shapes()));
    }
    ShapeCheck.check(source, functions, ofCommandLine(), options.shapes());
    functions.forEach(this::precondition);
    options.source().entries().stubs().byName().forEach(this::allocator);
    sections
        .variadic()
        .ifPresentOrElse(
            where -> at(where, () -> variadic(UnitSelection.ownFunctions(source))),
            () -> variadic(functions));
    sections.places().forEach((name, where) -> at(where, () -> ownVariadic(name)));
  }

  /** Facts that do not fit the type of a stub have been dropped from its summary. */
  private void allocator(String name, StubSummary given) {
    Optional<FunctionInfo> stub =
        source
            .function(name)
            .filter(_ -> source.language().has(Language.Trait.LINKED_FILES))
            .filter(each -> !each.defined() && !each.fromSystemHeader())
            .filter(_ -> !source.otherFunctions().contains(name));
    if (stub.isPresent() && given.facts().stream().noneMatch(source.stubs().of(name)::has)) {
      throw Values.at(
          stub.get().where(),
          Values.bad(
              "--allocators: the entry for '%s' does not fit this declaration".formatted(name),
              "'size' and 'count' must be integers, 'old' and 'free' pointers; the function must"
                  + " return a pointer, or void if it frees"));
    }
  }

  /** A list for several functions is for those among them that are variadic. */
  private void variadic(List<String> functions) {
    boolean given = !options.contract().variadic().isEmpty();
    if (given && functions.stream().noneMatch(this::isVariadic)) {
      throw notVariadic(
          functions.size() == 1
              ? "'" + functions.getFirst() + "' is not variadic"
              : "none of %s is variadic".formatted(Suggestions.listing(functions)));
    }
  }

  private boolean isVariadic(String function) {
    return source.function(function).orElseThrow().type().variadic();
  }

  private static DiagnosticException notVariadic(String what) {
    return DiagnosticException.user(
        "bad-option",
        "--variadic: " + what,
        "--variadic gives the types of the arguments for '...': remove it, or put it in the section"
            + " of a variadic function in farkas.yaml");
  }

  private void ownVariadic(String function) {
    List<String> own = sections.of(function, options).contract().variadic();
    if (!own.isEmpty() && !own.equals(options.contract().variadic()) && !isVariadic(function)) {
      throw notVariadic("'" + function + "' is not variadic");
    }
  }

  private void function(String name, SourceSpan where) {
    at(where, () -> UnitSelection.select(source, List.of(name)));
  }

  /** What no configuration says. */
  private ShapeOptions ofCommandLine() {
    ShapeOptions left = options.shapes();
    for (FunctionSections.Claim claim : sections.claims()) {
      left = left.without(claim.shapes());
    }
    return left;
  }

  private void precondition(String function) {
    sections
        .of(function, options)
        .precondition()
        .ifPresent(
            name -> Precondition.checked(source, source.function(function).orElseThrow(), name));
  }

  private static void at(SourceSpan where, Runnable check) {
    try {
      check.run();
    } catch (DiagnosticException e) {
      throw Values.at(where, e);
    }
  }
}
