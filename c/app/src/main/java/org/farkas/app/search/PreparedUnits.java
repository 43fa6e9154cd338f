package org.farkas.app.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** The prepared entries that a program has for a unit, and the inputs of their runs. */
@NullMarked
public final class PreparedUnits {
  /** How often a step may repeat its call if it is the only one, and otherwise. */
  private static final int MAX_REPEATS_ALONE = 300;

  private static final int MAX_REPEATS = 20;

  private PreparedUnits() {}

  /** The entries of a unit, the shortest first. */
  public static List<Preparation> of(String unit, SourceModel source) {
    return source.sequences().stream()
        .map(FunctionInfo::name)
        .filter(name -> !EntryKind.of(name).readsVolatile() && name.contains(unit))
        .flatMap(name -> EntryKind.of(name).prepared().stream())
        .filter(entry -> entry.unit().equals(unit))
        .flatMap(entry -> Preparation.of(entry, source).stream())
        .toList();
  }

  /** The same without an automatic entry if the user describes what tests assign. */
  public static List<Preparation> searched(String unit, SourceModel source, ShapeOptions shapes) {
    boolean assigned = shapes.speaksOfInputs() || !shapes.aliases().isEmpty();
    return of(unit, source).stream()
        .filter(each -> !(assigned && each.entry().automatic()))
        .toList();
  }

  /** The user's options for every call of the unit, and the ranges of the steps' own inputs. */
  static ShapeOptions shapes(Preparation preparation, ShapeOptions given) {
    FunctionInfo unit = preparation.last().function();
    ShapeOptions last = given.inEachCall(unit, 1);
    ShapeOptions earlier = given.inEachCall(unit, Math.max(2, preparation.steps().size()));
    Map<String, ShapeOptions.Range> ranges = union(last.ranges(), earlier.ranges());
    int repeats =
        preparation.entry().steps() == 1 && !preparation.entry().automatic()
            ? MAX_REPEATS_ALONE
            : MAX_REPEATS;
    for (Preparation.Step step : preparation.steps()) {
      step.choice()
          .ifPresent(input -> ranges.put(input.parameter().name(), upTo(step.calls().size() - 1)));
      step.times().ifPresent(input -> ranges.put(input.parameter().name(), upTo(repeats)));
    }
    return new ShapeOptions(
            ranges,
            union(last.lengths(), earlier.lengths()),
            union(last.strings(), earlier.strings()),
            union(last.buffers(), earlier.buffers()),
            union(last.notNull(), earlier.notNull()),
            given.globalsAreInputs()
                && preparation.entry().setup().isEmpty()
                && !preparation.entry().automatic())
        .with(last.aliases());
  }

  /** Whether a variable is no input because the entry stores a handle in it. */
  static boolean assigns(Preparation preparation, VariableInfo variable) {
    return variable.defined()
        && preparation.handles().stream().anyMatch(each -> each.place().equals(variable.name()));
  }

  private static ShapeOptions.Range upTo(int most) {
    return new ShapeOptions.Range("0", String.valueOf(most));
  }

  private static <T> Map<String, T> union(Map<String, T> one, Map<String, T> other) {
    Map<String, T> all = new HashMap<>(one);
    all.putAll(other);
    return all;
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
  }
}
