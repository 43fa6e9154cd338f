package org.farkas.model;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * An immutable list with an index by name. It lets a record keep a plain list as its component, and
 * still find the elements of one function without a scan of the whole file.
 */
@NullMarked
public final class GroupedList<T> extends AbstractList<T> implements RandomAccess {
  private final List<T> elements;
  private final Map<String, List<T>> groups;
  private Map<String, List<T>> second = Map.of();

  private GroupedList(List<T> elements, Function<T, String> name) {
    this.elements = List.copyOf(elements);
    this.groups =
        elements.stream().collect(Collectors.groupingBy(name, Collectors.toUnmodifiableList()));
  }

  /** The list itself if it has an index, which must be by the same name; else an indexed copy. */
  public static <T> GroupedList<T> of(List<T> elements, Function<T, String> name) {
    return elements instanceof GroupedList<T> indexed ? indexed : new GroupedList<>(elements, name);
  }

  /** The elements with a name, in their order. */
  public List<T> named(String name) {
    return groups.getOrDefault(name, List.of());
  }

  /**
   * The elements that have one of some names, in order. An indexed list is not read for one name.
   */
  public static <T> List<T> among(List<T> elements, Function<T, String> name, Set<String> names) {
    return names.size() == 1 && elements instanceof GroupedList<T> indexed
        ? indexed.named(names.iterator().next())
        : elements.stream().filter(each -> names.contains(name.apply(each))).toList();
  }

  /** The elements with a value of a second key, which must be the same in every call. */
  public synchronized List<T> withSecond(Function<T, String> key, String value) {
    if (second.isEmpty()) {
      second = elements.stream().collect(Collectors.groupingBy(key));
    }
    return second.getOrDefault(value, List.of());
  }

  @Override
  public T get(int index) {
    return elements.get(index);
  }

  @Override
  public int size() {
    return elements.size();
  }
}
