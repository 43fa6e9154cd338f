package org.farkas.source.constants;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.constants.ConstantUse.Role;
import org.farkas.source.constants.ValueSlot.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * The constants that a file uses with each slot, and the copies between slots. A value keeps its
 * name when it is copied: a function that returns a variable has the constants of that variable.
 */
@NullMarked
public final class NamedConstants {
  /** No value has a name. */
  public static final NamedConstants NONE = new NamedConstants(Map.of(), Set.of());

  /** Slots that are more copies away have little to do with each other. */
  private static final int MAX_COPIES = 6;

  /** Of the slots to which a value is copied only these count: others store other values. */
  private static final Set<Role> TESTS =
      Set.of(Role.COMPARED, Role.LIMIT, Role.TESTED_FLAG, Role.CHARACTER);

  private final Map<ValueSlot, Set<ConstantUse>> uses;
  private final Map<ValueSlot, List<ValueSlot>> sources;
  private final Map<ValueSlot, List<ValueSlot>> sinks;
  private final Set<String> hidden;
  private final Map<ValueSlot, SlotNames> known = new ConcurrentHashMap<>();

  private final Map<Set<String>, NamedConstants> reduced = new ConcurrentHashMap<>();
  private final Set<String> names;

  /** The source copies values from one slot to another. */
  public record Copy(ValueSlot from, ValueSlot to) {}

  /** Takes the collections over; their order decides the order of flags. */
  public NamedConstants(Map<ValueSlot, Set<ConstantUse>> uses, Set<Copy> copies) {
    this(uses, new HashMap<>(), new HashMap<>(), Set.of());
    for (Copy copy : copies) {
      sources.computeIfAbsent(copy.to(), _ -> new ArrayList<>()).add(copy.from());
      sinks.computeIfAbsent(copy.from(), _ -> new ArrayList<>()).add(copy.to());
    }
  }

  private NamedConstants(
      Map<ValueSlot, Set<ConstantUse>> uses,
      Map<ValueSlot, List<ValueSlot>> sources,
      Map<ValueSlot, List<ValueSlot>> sinks,
      Set<String> hidden) {
    this.uses = uses;
    this.sources = sources;
    this.sinks = sinks;
    this.hidden = hidden;
    this.names =
        uses.values().stream()
            .flatMap(Set::stream)
            .map(ConstantUse::name)
            .filter(name -> !name.isEmpty() && !hidden.contains(name))
            .collect(Collectors.toSet());
  }

  /** The names of all constants. */
  public Set<String> names() {
    return Collections.unmodifiableSet(names);
  }

  /** The same, but the constants with some names count as plain numbers. */
  public NamedConstants without(Predicate<String> unwanted) {
    // Each test of a suite asks for the same, and finds what the tests before have collected.
    return reduced.computeIfAbsent(
        Stream.concat(hidden.stream(), names.stream().filter(unwanted)).collect(Collectors.toSet()),
        all -> new NamedConstants(uses, sources, sinks, all));
  }

  /** The names of the constants with a value, whatever their slots. */
  public Stream<String> namesOf(BigInteger value) {
    return uses.values().stream()
        .flatMap(Set::stream)
        .filter(use -> value.equals(use.negated() ? use.value().negate() : use.value()))
        .map(ConstantUse::name)
        .filter(names::contains)
        .distinct();
  }

  /** The values of all constants, by name. */
  public Map<String, BigInteger> values() {
    return uses.values().stream()
        .flatMap(Set::stream)
        .filter(use -> names.contains(use.name()))
        .collect(
            Collectors.toMap(
                ConstantUse::name,
                use -> use.negated() ? use.value().negate() : use.value(),
                BigInteger::max));
  }

  /** The names that the source tests for less or greater. */
  public SortedSet<String> limits() {
    return uses.values().stream()
        .flatMap(Set::stream)
        .filter(use -> use.role() == ConstantUse.Role.LIMIT && names.contains(use.name()))
        .map(ConstantUse::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The names for the values of a slot. */
  public SlotNames of(ValueSlot slot) {
    return known.computeIfAbsent(slot, this::collect);
  }

  private SlotNames collect(ValueSlot start) {
    List<List<ConstantUse>> byDistance = new ArrayList<>();
    Set<Step> seen = new HashSet<>();
    boolean own = start.kind() == Kind.PARAMETER || start.kind() == Kind.RESULT;
    List<Step> steps = List.of(new Step(start, false, own), new Step(start, true, false));
    while (!steps.isEmpty() && byDistance.size() <= MAX_COPIES) {
      byDistance.add(steps.stream().flatMap(step -> usesAt(step).stream()).distinct().toList());
      steps = steps.stream().flatMap(step -> next(step).stream()).filter(seen::add).toList();
    }
    return new SlotNames(byDistance);
  }

  /**
   * A slot on a chain of copies.
   *
   * @param forward whether the chain follows the value to its uses, not back to its origins
   * @param inCallee whether the chain has entered a function. It must not leave that towards other
   *     callers, whose constants have nothing to do with the value.
   */
  private record Step(ValueSlot slot, boolean forward, boolean inCallee) {}

  private List<ConstantUse> usesAt(Step step) {
    return uses.getOrDefault(step.slot(), Set.of()).stream()
        .filter(use -> !step.forward() || TESTS.contains(use.role()))
        .map(
            use ->
                hidden.contains(use.name())
                    ? new ConstantUse(use.role(), "", false, use.value())
                    : use)
        .toList();
  }

  private List<Step> next(Step step) {
    List<Step> steps = new ArrayList<>();
    ValueSlot here = step.slot();
    for (ValueSlot there : (step.forward() ? sinks : sources).getOrDefault(here, List.of())) {
      boolean call = here.owner().equals(there.owner());
      boolean leaves =
          (step.forward() && here.kind() == Kind.RESULT)
              || (call ? there.kind() == Kind.ARGUMENT : here.kind() == Kind.ARGUMENT);
      boolean enters =
          (!step.forward() && there.kind() == Kind.RESULT)
              || (!call && there.kind() == Kind.ARGUMENT);
      if (!(leaves && step.inCallee())) {
        steps.add(new Step(there, step.forward(), step.inCallee() || enters));
      }
    }
    return steps;
  }
}
