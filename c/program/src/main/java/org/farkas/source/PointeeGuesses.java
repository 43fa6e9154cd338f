package org.farkas.source;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.source.PointeeTypes.Container;
import org.jspecify.annotations.NullMarked;

/**
 * The types that a program casts its {@code void *} and byte pointers to. Such a pointer may point
 * to an object of each, besides the bytes that it always may point to, so no proof rests on a
 * guess. Pointers are known by name, so the guesses of several files combine. The members and types
 * that functions mention are a guess of the same kind: they choose which objects a unit gets.
 *
 * @param casts by pointer, the types that it is converted to or from
 * @param flows by pointer, the pointers that get its value
 * @param members by function, the names of the members that it mentions, and the {@link #cast}s
 *     that it makes
 */
@NullMarked
public record PointeeGuesses(
    Map<String, List<Container>> casts,
    Map<String, List<Flow>> flows,
    Map<String, List<String>> members) {
  public static final PointeeGuesses NONE = new PointeeGuesses(Map.of(), Map.of(), Map.of());

  /**
   * An assignment, argument or result that passes a pointer on.
   *
   * @param bytes whether the value is a byte pointer or gets an offset on the way. Plain bytes can
   *     hold any numbers, so only types with pointers are guessed through such a flow
   */
  public record Flow(String to, boolean bytes) {}

  public static String member(CType.Record record, String name) {
    return record.spelling() + "." + name;
  }

  public static String parameter(String function, int index) {
    return function + "#" + index;
  }

  public static String result(String function) {
    return function + "()";
  }

  /** The cast to a pointer to a type, such as {@code (struct item **)}, if Farkas can write it. */
  public static Optional<String> cast(CType pointee) {
    return pointerTo(pointee).map("(%s)"::formatted);
  }

  private static Optional<String> pointerTo(CType type) {
    return switch (type) {
      case CType.Pointer pointer -> pointerTo(pointer.pointee()).map(inner -> inner + "*");
      case CType.Void _ -> Optional.of("void *");
      case CType.Int integer -> Optional.of(integer.spelling() + " *");
      case CType.Floating floating -> Optional.of(floating.spelling() + " *");
      case CType.Record record when !record.spelling().isEmpty() ->
          Optional.of(record.spelling() + " *");
      default -> Optional.empty();
    };
  }

  /** Whether a pointer to this type says nothing about the objects that it points to. */
  public static boolean isUntyped(CType pointee) {
    return pointee instanceof CType.Void || pointee.isByte();
  }

  /** The objects for one pointer, nearest cast first. A file-scope variable has its own name. */
  public List<Container> of(String pointer) {
    return Stream.concat(
            reached(pointer, flow -> !flow.bytes()),
            reached(pointer, _ -> true).filter(each -> each.type().containsPointer()))
        .distinct()
        .toList();
  }

  private Stream<Container> reached(String pointer, Predicate<Flow> followed) {
    return Reachable.fromAll(
            List.of(pointer),
            (String it) ->
                flows.getOrDefault(it, List.of()).stream().filter(followed).map(Flow::to))
        .stream()
        .flatMap(each -> casts.getOrDefault(each, List.of()).stream());
  }

  public Stream<CType> all() {
    return new TreeMap<>(casts)
        .values().stream().flatMap(List::stream).map(Container::type).distinct();
  }

  /** These guesses and those of another file, whose types are imported. */
  public PointeeGuesses with(PointeeGuesses other, UnaryOperator<CType> imported) {
    Map<String, List<Container>> allCasts = new TreeMap<>(casts);
    new TreeMap<>(other.casts)
        .forEach(
            (key, objects) ->
                add(
                    allCasts,
                    key,
                    objects.stream()
                        .map(each -> new Container(imported.apply(each.type()), each.offset()))
                        .toList()));
    Map<String, List<Flow>> allFlows = new TreeMap<>(flows);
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
