package org.farkas.app.diff.runs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.search.shrink.InputCell;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** Compares the types of two versions by the names of their members, also through pointers. */
@NullMarked
public final class ChangedTypes {
  private final Set<List<CType>> seen = new HashSet<>();
  private final Set<CType.Field> hidden = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<CType> renumbered = new HashSet<>();
  private final Map<String, String> moves = new TreeMap<>();
  private boolean reinterprets;

  /** Returns whether a value of one type can stand for one of the other. */
  public boolean add(CType before, CType after) {
    boolean fits =
        switch (before) {
          case CType.Enumeration old when after instanceof CType.Enumeration now -> {
            Map<String, Long> values = new HashMap<>();
            now.constants().forEach(it -> values.put(it.name(), it.value()));
            for (var each : old.constants()) {
              long value = values.getOrDefault(each.name(), each.value());
              if (value != each.value()) {
                reinterprets = true;
                renumbered.addAll(List.of(old, now));
                moves.putIfAbsent(
                    now.spelling(),
                    "%s was %d, and is now %d".formatted(each.name(), each.value(), value));
              }
            }
            yield true;
          }
          case CType.Int old when after instanceof CType.Int now -> {
            reinterprets |= old.signed() != now.signed() || old.widthBits() != now.widthBits();
            yield true;
          }
          case CType.Floating old ->
              after instanceof CType.Floating now && old.valueBits() == now.valueBits();
          case CType.Pointer old when after instanceof CType.Pointer now ->
              add(old.pointee().voidAsBytes(), now.pointee().voidAsBytes());
          case CType.Array old when after instanceof CType.Array now ->
              add(old.element(), now.element()) && old.count() == now.count();
          case CType.Record old when after instanceof CType.Record now -> {
            if (seen.add(List.of(old, now))) {
              members(old, now);
            }
            yield true;
          }
          default ->
              before.getClass() == after.getClass() || (before.isInteger() && after.isInteger());
        };
    reinterprets |= !fits && !(before instanceof CType.Array);
    return fits;
  }

  /** Returns whether the same arguments can be passed to both. */
  public boolean add(FunctionInfo before, FunctionInfo after) {
    if (!before.callable() || !after.callable()) {
      return false;
    }
    if (before.cpp().isPresent()) {
      for (FunctionInfo.Parameter each : before.parameters()) {
        after.parameters().stream()
            .filter(
                it -> it.name().equals(each.name()) && it.declaredType() instanceof CType.Pointer)
            .forEach(it -> add(each.declaredType(), it.declaredType()));
      }
      reinterprets = !result(before).equals(result(after));
      return Scenario.parameters(before).size() == Scenario.parameters(after).size();
    }
    add(before.type().result(), after.type().result());
    List<CType> olds = before.type().parameters();
    List<CType> news = after.type().parameters();
    return olds.size() == news.size()
        && IntStream.range(0, olds.size()).allMatch(i -> add(olds.get(i), news.get(i)));
  }

  private static Optional<String> result(FunctionInfo function) {
    return function.entry().map(it -> it.effects().resultType());
  }

  private void members(CType.Record before, CType.Record after) {
    List<CType.Field> added = new ArrayList<>(after.fields());
    boolean kept = true;
    for (CType.Field old : before.fields()) {
      Optional<CType.Field> now =
          added.stream().filter(it -> it.name().equals(old.name())).findFirst();
      now.ifPresent(added::remove);
      kept &= now.isPresent() && add(old.type(), now.get().type());
      reinterprets |= now.filter(it -> it.offsetBits() != old.offsetBits()).isPresent();
    }
    hidden.addAll(kept ? added : after.fields());
    hidden.addAll(kept ? List.of() : before.fields());
  }

  /** Whether the same bits may mean something else now, which a proof would not notice. */
  public boolean reinterprets() {
    return reinterprets;
  }

  /** Whether a member is new, or its structure has lost one. Only the code knows what it means. */
  boolean hides(CType.Field member) {
    return hidden.contains(member);
  }

  /** By the name of an enumeration, its first constant that has another number now. */
  public Map<String, String> moves() {
    return moves;
  }

  /** Whether inputs have a number without a name where only names correspond. */
  boolean hasUnnamedNumber(InputVector inputs) {
    return !renumbered.isEmpty()
        && IntStream.range(0, inputs.objectCount())
            .mapToObj(inputs::object)
            .flatMap(InputCell::of)
            .anyMatch(
                it ->
                    it.cell().type() instanceof CType.Enumeration type
                        && renumbered.contains(type)
                        && it.bits(inputs) != 0
                        && type.constants().stream()
                            .noneMatch(each -> it.encode(each.value()) == it.bits(inputs)));
  }

  public boolean hidesAny() {
    return !hidden.isEmpty();
  }
}
