package org.farkas.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The structures that a program takes its {@code void *} pointers for. Such a pointer may lead to
 * an object of each, besides the bytes that it always may lead to, so no proof rests on a guess.
 * Pointers are known by name, so the guesses of several files combine. The members that functions
 * mention are a guess of the same kind: they choose which pointers get objects at all.
 *
 * @param casts by pointer, the structures that it is converted to or from
 * @param flows by pointer, the pointers that get its value
 * @param members by function, the names of the members that it mentions
 */
@NullMarked
public record PointeeGuesses(
    Map<String, List<CType.Record>> casts,
    Map<String, List<String>> flows,
    Map<String, List<String>> members) {
  public static final PointeeGuesses NONE = new PointeeGuesses(Map.of(), Map.of(), Map.of());

  public static String member(CType.Record record, String name) {
    return record.spelling() + "." + name;
  }

  public static String parameter(String function, int index) {
    return function + "#" + index;
  }

  /** The structures for one pointer, nearest cast first. A file-scope variable has its own name. */
  public List<CType.Record> of(String pointer) {
    List<String> reached = new ArrayList<>(List.of(pointer));
    for (int i = 0; i < reached.size(); i++) {
      flows.getOrDefault(reached.get(i), List.of()).stream()
          .filter(each -> !reached.contains(each))
          .toList()
          .forEach(reached::add);
    }
    return reached.stream()
        .flatMap(each -> casts.getOrDefault(each, List.of()).stream())
        .distinct()
        .toList();
  }

  public Stream<CType.Record> all() {
    return new TreeMap<>(casts).values().stream().flatMap(List::stream).distinct();
  }

  /** These guesses and those of another file, whose types are imported. */
  public PointeeGuesses with(PointeeGuesses other, UnaryOperator<CType> imported) {
    Map<String, List<CType.Record>> allCasts = new TreeMap<>(casts);
    new TreeMap<>(other.casts)
        .forEach(
            (key, types) ->
                add(
                    allCasts,
                    key,
                    types.stream().map(imported).map(CType.Record.class::cast).toList()));
    Map<String, List<String>> allFlows = new TreeMap<>(flows);
    other.flows.forEach((key, targets) -> add(allFlows, key, targets));
    Map<String, List<String>> allMembers = new TreeMap<>(members);
    other.members.forEach((key, names) -> add(allMembers, key, names));
    return new PointeeGuesses(allCasts, allFlows, allMembers);
  }

  /** Adds values to those of a key, without duplicates. */
  public static <T> void add(Map<String, List<T>> all, String key, List<T> values) {
    all.merge(
        key,
        values,
        (one, other) -> Stream.concat(one.stream(), other.stream()).distinct().toList());
  }
}
