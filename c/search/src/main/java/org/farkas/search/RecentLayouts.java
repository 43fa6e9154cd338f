package org.farkas.search;

import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.UsedMembers;
import org.jspecify.annotations.NullMarked;

/** The layouts last built: all searches of a unit ask for the same few, which can be large. */
@NullMarked
final class RecentLayouts {
  private static final int KEPT = 16;

  /** With more, arrays of structures multiply the objects at every level of pointers. */
  private static final int FEW_OBJECTS = 24;

  private static final SequencedMap<Key, SoftReference<InputLayout>> LAYOUTS =
      new LinkedHashMap<>();

  private RecentLayouts() {}

  static InputLayout of(UnitCode code, ShapeGuess guess) {
    Key key =
        new Key(
            new Same<>(code.source()),
            new Same<>(code.function()),
            code.precondition().isPresent(),
            code.variables(),
            code.options(),
            guess);
    SoftReference<InputLayout> kept;
    synchronized (LAYOUTS) {
      kept = LAYOUTS.get(key);
    }
    InputLayout layout = kept == null ? null : kept.get();
    if (layout == null) {
      InputLayout first = build(code, ShapeGuess.FIRST);
      boolean large = first.objects().size() > FEW_OBJECTS;
      ShapeGuess own = large ? guess.withSingleRecords() : guess;
      layout =
          (own.equals(ShapeGuess.FIRST) ? first : build(code, own))
              .with(code.stubs(), guess.faithfulStubs());
    }
    synchronized (LAYOUTS) {
      LAYOUTS.putLast(key, new SoftReference<>(layout));
      if (LAYOUTS.size() > KEPT) {
        LAYOUTS.pollFirstEntry();
      }
    }
    return layout;
  }

  private static InputLayout build(UnitCode code, ShapeGuess guess) {
    UsedMembers members =
        code.precondition().isPresent()
            ? UsedMembers.ALL
            : UsedMembers.of(code.source(), code.functions());
    return LayoutBuilder.build(
        code.source(), code.function(), code.variables(), code.options(), guess, members);
  }

  private record Key(
      Same<SourceModel> source,
      Same<FunctionInfo> function,
      boolean precondition,
      Set<String> variables,
      ShapeOptions options,
      ShapeGuess guess) {}

  /** Compares by identity, because comparing a whole source model costs more than a layout. */
  private record Same<T>(T value) {
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(Object other) {
      return other instanceof Same<?> same && same.value == value;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(value);
    }
  }
}
