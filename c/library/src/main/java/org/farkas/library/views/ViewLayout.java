package org.farkas.library.views;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Arranges the parts of a view, so that its text is short. */
@NullMarked
final class ViewLayout {
  private ViewLayout() {}

  /** A loop over keys with a getter that takes each of them. */
  static ViewPart withKey(ViewPart loop, ViewPart getter) {
    List<ViewPart> parts = new ArrayList<>(loop.parts());
    parts.add(parts.removeLast().asKey());
    parts.add(getter);
    return loop.with(parts);
  }

  /** Single values come first. Loops with the same end become one, which also shows its count. */
  static List<ViewPart> of(List<ViewPart> parts) {
    SequencedMap<Object, ViewPart> loops = new LinkedHashMap<>();
    for (ViewPart each : parts) {
      if (!each.isSingle()) {
        boolean joins =
            each.kind() == ViewPart.Kind.COUNTED || each.kind() == ViewPart.Kind.UNTIL_NULL;
        loops.merge(
            joins ? List.of(each.kind(), identity(each.parts().getFirst())) : each,
            each,
            ViewLayout::joined);
      }
    }
    return Stream.concat(
            parts.stream()
                .filter(
                    it ->
                        it.isSingle()
                            && !loops.containsKey(List.of(ViewPart.Kind.COUNTED, identity(it)))),
            loops.values().stream())
        .toList();
  }

  private static Object identity(ViewPart single) {
    return List.of(single.operation(), single.member());
  }

  private static ViewPart joined(ViewPart one, ViewPart other) {
    SequencedMap<Object, ViewPart> parts = new LinkedHashMap<>();
    Stream.concat(one.parts().stream(), other.parts().stream())
        .forEach(it -> parts.merge(identity(it), it, (old, now) -> now.isKey() ? now : old));
    List<ViewPart> all = new ArrayList<>(parts.values());
    all.subList(one.headSize(), all.size()).sort(Comparator.comparing(it -> !it.isKey()));
    return one.with(all);
  }
}
