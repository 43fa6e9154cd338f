package org.farkas.search.random;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToIntBiFunction;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Points the pointers that the code compares, such as a cursor and its end, into one buffer and in
 * the order of their declarations. Chosen independently, they would make most runs fault at once.
 */
@NullMarked
final class CursorSeeds {
  private final List<Pair> pairs = new ArrayList<>();

  private record Pair(Aliases.Place earlier, Aliases.Place later) {}

  CursorSeeds(InputLayout layout, List<Aliases.Alias> related) {
    Map<String, Aliases.Place> places = new HashMap<>();
    for (InputObject object : related.isEmpty() ? List.<InputObject>of() : layout.objects()) {
      object.slots().forEach(slot -> places.put(slot.path(), new Aliases.Place(object.id(), slot)));
    }
    for (Aliases.Alias each : related) {
      Aliases.Place one = places.get(each.one());
      Aliases.Place other = places.get(each.other());
      if (one != null && other != null) {
        // Objects are numbered breadth first, so the cursor *p comes after its end.
        pairs.add(
            other.object() != one.object() && isNested(layout, other) && !isNested(layout, one)
                ? new Pair(other, one)
                : new Pair(one, other));
      }
    }
  }

  private static boolean isNested(InputLayout layout, Aliases.Place place) {
    return layout.objects().get(place.object()).origin() instanceof InputObject.Pointee;
  }

  /** Changes the values of a candidate, but leaves one candidate in eight as it is. */
  void arrange(List<ObjectValue> values, SplittableRandom random) {
    if (!pairs.isEmpty() && random.nextInt(8) != 0) {
      arrange(values, (_, places) -> random.nextInt(3) == 0 ? places - 1 : random.nextInt(places));
    }
  }

  /** Puts each cursor at the start of its buffer, and the last pointer at its end. */
  void spanBuffers(List<ObjectValue> values) {
    arrange(
        values,
        (pointer, places) ->
            pairs.stream().anyMatch(pair -> pair.earlier().equals(pointer)) ? 0 : places - 1);
  }

  private void arrange(List<ObjectValue> values, ToIntBiFunction<Aliases.Place, Integer> position) {
    for (Pair pair : pairs) {
      Aliases.Place earlier = pair.earlier();
      Aliases.Place later = pair.later();
      if (earlier.slot().in(values.get(earlier.object())) instanceof PointerTarget.Into start) {
        List<PointerTarget.Into> ends =
            later.slot().choices().stream()
                .filter(PointerTarget.Into.class::isInstance)
                .map(PointerTarget.Into.class::cast)
                .filter(
                    end ->
                        end.object() == start.object() && end.offsetBytes() >= start.offsetBytes())
                .sorted(Comparator.comparingLong(PointerTarget.Into::offsetBytes))
                .toList();
        if (!ends.isEmpty()) {
          PointerTarget end = ends.get(position.applyAsInt(later, ends.size()));
          values.set(later.object(), later.slot().set(values.get(later.object()), end));
        }
      }
    }
  }
}
