package org.farkas.app.committed;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.jspecify.annotations.NullMarked;

/**
 * A function with its parameters, or a type with its members, as far as tests depend on them.
 *
 * @param name unique in its file or class
 * @param word the identifier that tests write
 * @param result a hash of the type that a function returns
 */
@NullMarked
public record Signature(String name, String word, String result, List<Slot> slots) {
  /**
   * A parameter or member.
   *
   * @param type a hash
   * @param zero what a test passes for a new parameter; it is not stored
   */
  public record Slot(String name, String type, String zero) {}

  /** The short form in which a type is stored. */
  public static String hash(String type) {
    return new ContentHash().add(type).toString().substring(0, 2);
  }

  /** A function of which only the name is known. */
  public static Signature named(String name) {
    return new Signature(name, name, "", List.of());
  }

  /** Reverses {@link #text}. */
  static Signature parse(String name, String text) {
    List<String> words = List.of(text.split(" ", -1));
    List<Slot> all =
        words.stream()
            .map(it -> new Slot(it.replaceFirst(":\\w*$", ""), it.replaceFirst(".*:", ""), ""))
            .toList();
    Slot own = all.getFirst();
    return new Signature(
        name, own.name().isEmpty() ? name : own.name(), own.type(), all.subList(1, all.size()));
  }

  String text() {
    return Stream.concat(
            Stream.of(new Slot(word.equals(name) ? "" : word, result, "")), slots.stream())
        .map(it -> it.name().replace(" ", "") + ":" + it.type())
        .collect(Collectors.joining(" "));
  }

  public List<String> names() {
    return slots.stream().map(Slot::name).toList();
  }

  public List<String> types() {
    return slots.stream().map(Slot::type).toList();
  }
}
