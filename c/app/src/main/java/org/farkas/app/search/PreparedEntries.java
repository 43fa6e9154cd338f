package org.farkas.app.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.Program;
import org.farkas.search.Precondition;
import org.farkas.source.CType;
import org.farkas.source.CallCounts;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.HandleTypes;
import org.farkas.source.entries.Preparation;
import org.farkas.source.entries.Preparations;
import org.farkas.source.language.Language.Trait;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the {@linkplain PreparedEntry prepared entries} of a program's functions: the handles
 * that each one needs, their constructors, and the operations that may change the state it reads.
 */
@NullMarked
public final class PreparedEntries {
  /** Each number of steps has an entry, so that solvers find the short tests first. */
  private static final List<Integer> STEPS = List.of(1, 2, 4);

  private final SourceModel source;
  private final PublicCalls calls;
  private final List<PreparedEntry> stored;

  private PreparedEntries(Program program, List<PreparedEntry> stored) {
    this.source = program.source();
    this.calls = new PublicCalls(program);
    this.stored = stored;
  }

  /** The entries that a program should have for these options. */
  public static List<PreparedEntry> choose(Program program, EntryRequest request) {
    SourceModel source = program.source();
    Map<FunctionInfo, Preparations.Options> units = new LinkedHashMap<>();
    for (FunctionInfo each : source.functions()) {
      if (each.defined()
          && !each.fromSystemHeader()
          && program.module().functions().containsKey(each.name())
          && (request.units().isEmpty() || request.units().contains(each.name()))) {
        request
            .preparations()
            .optionsOf(each.name())
            .filter(
                options ->
                    options.automatic()
                        || !request.preparations().stored().isEmpty()
                        || !options.setup().isEmpty()
                        || !program.companions().isEmpty())
            .ifPresent(options -> units.put(each, options));
      }
    }
    if (units.isEmpty() || !source.language().has(Trait.PREPARED_CALLS)) {
      return List.of();
    }
    PreparedEntries chooser = new PreparedEntries(program, request.preparations().stored());
    List<PreparedEntry> entries = new ArrayList<>();
    units.forEach((unit, options) -> entries.addAll(chooser.of(unit, options, request.calls())));
    return entries;
  }

  /** Whether the tested file or a linked one defines a function. */
  public static boolean hasBody(SourceModel source, FunctionInfo function) {
    return !function.fromSystemHeader()
        && (function.defined() || source.otherFunctions().contains(function.name()));
  }

  private List<PreparedEntry> of(
      FunctionInfo unit, Preparations.Options options, CallCounts counts) {
    boolean again = counts.of(unit.name()) > 1;
    if (!fitsPrecondition(unit, options.precondition())) {
      return List.of();
    }
    Optional<Preparation> preparation = needed(unit, options);
    if (preparation.isEmpty()) {
      // A stored test needs its automatic entry, even in a run without --samples.
      return stored(unit.name(), options.precondition(), "", PreparedEntry::automatic)
          .or(() -> automatic(unit, options))
          .filter(_ -> counts.asked(unit.name()) <= 1)
          .stream()
          .toList();
    }
    PreparedEntry fresh = preparation.get().entry();
    Optional<PreparedEntry> kept =
        stored(
            fresh.unit(),
            fresh.precondition(),
            fresh.setup(),
            each ->
                !each.automatic()
                    && each.setup().equals(fresh.setup())
                    && each.constructors().isEmpty() == fresh.constructors().isEmpty());
    if (kept.isPresent()) {
      preparation = Preparation.of(kept.get().withSteps(0, List.of()), source);
    }
    PreparedEntry first = preparation.orElseThrow().entry();
    kept = kept.filter(each -> each.steps() > 0);
    List<String> operations =
        kept.isPresent()
            ? kept.get().operations()
            : calls.operations(preparation.orElseThrow(), again);
    if (operations.isEmpty()) {
      return isEmpty(preparation.orElseThrow()) ? List.of() : List.of(first);
    }

    return Stream.concat(
            Stream.of(first), STEPS.stream().map(steps -> first.withSteps(steps, operations)))
        .toList();
  }

  /**
   * An edit can change which calls seem best. Stored tests fit only their own entry, and must still
   * run to show what the edit has changed.
   */
  private Optional<PreparedEntry> stored(
      String unit, String precondition, String setup, Predicate<PreparedEntry> fits) {
    return stored.stream()
        .filter(each -> each.unit().equals(unit) && each.precondition().equals(precondition))
        .filter(fits)
        .filter(
            each ->
                Stream.of(List.of(each.setup()), each.constructors(), each.operations())
                    .flatMap(List::stream)
                    .filter(name -> !name.isEmpty())
                    .allMatch(
                        name ->
                            source.function(name).filter(calls::contains).isPresent()
                                || name.equals(unit)
                                || name.equals(setup)))
        .filter(each -> Preparation.of(each, source).isPresent())
        .max(Comparator.comparingInt(PreparedEntry::steps));
  }

  /** The calls without which no test can run: the user's setup, and those for opaque handles. */
  private Optional<Preparation> needed(FunctionInfo unit, Preparations.Options options) {
    String setup =
        source
            .function(options.setup())
            .filter(each -> hasBody(source, each) && !each.name().equals("main"))
            .map(FunctionInfo::name)
            .orElse("");
    HandleTypes opaque = new HandleTypes(Set.of());
    List<VariableInfo> variables = setup.isEmpty() ? variablesWithHandles(unit, opaque) : List.of();
    Set<CType.Record> types = new LinkedHashSet<>();
    // A handle is opaque to the tested file, so only a linked function can look into it.
    if (!Collections.disjoint(calls.reach(unit.name()).functions(), source.otherFunctions())) {
      types.addAll(argumentTypes(unit, opaque));
      variables.forEach(each -> opaque.in(each.type()).forEach(it -> types.add(it.type())));
    }
    PreparedEntry entry =
        new PreparedEntry(
            unit.name(),
            setup,
            options.precondition(),
            variables.stream().map(VariableInfo::irName).toList(),
            calls.constructors(types, opaque),
            List.of(),
            0,
            false);
    return Preparation.of(entry, source).filter(each -> !isEmpty(each));
  }

  /** For {@code --samples} and {@code farkas diff}, calls also build what a test could assign. */
  private Optional<PreparedEntry> automatic(FunctionInfo unit, Preparations.Options options) {
    if (!options.automatic() || !calls.contains(unit)) {
      return Optional.empty();
    }
    HandleTypes all = calls.handles();
    PreparedEntry entry =
        new PreparedEntry(
            unit.name(),
            "",
            options.precondition(),
            List.of(),
            calls.constructors(argumentTypes(unit, all), all),
            List.of(),
            0,
            true);
    return Preparation.of(entry, source)
        .flatMap(
            it -> {
              List<String> operations = calls.operations(it, false);
              return operations.isEmpty()
                  ? Optional.of(entry).filter(_ -> !isEmpty(it))
                  : Optional.of(entry.withSteps(2, operations));
            });
  }

  private static boolean isEmpty(Preparation preparation) {
    return preparation.entry().setup().isEmpty() && preparation.handles().isEmpty();
  }

  private static Set<CType.Record> argumentTypes(FunctionInfo unit, HandleTypes handles) {
    return IntStream.range(0, unit.type().parameters().size())
        .mapToObj(i -> handles.inArgument(unit, i))
        .flatMap(List::stream)
        .map(HandleTypes.Member::type)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** A precondition that does not fit is reported later, and must not break the entry's text. */
  private boolean fitsPrecondition(FunctionInfo unit, String precondition) {
    try {
      if (!precondition.isEmpty()) {
        Precondition.checked(source, unit, precondition);
      }
      return true;
    } catch (DiagnosticException _) {
      return false;
    }
  }

  private List<VariableInfo> variablesWithHandles(FunctionInfo unit, HandleTypes handles) {
    return source.variables().stream()
        .filter(each -> calls.reach(unit.name()).variables().contains(each.irName()))
        .filter(each -> each.writable() && !each.hidden() && each.enclosingFunction().isEmpty())
        .filter(each -> PreparedEntry.accepts(each.irName()))
        .filter(each -> !handles.in(each.type()).isEmpty())
        .toList();
  }
}
