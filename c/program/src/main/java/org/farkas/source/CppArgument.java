package org.farkas.source;

import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How a {@link CppEntry} makes an argument from its own parameters, which are named by index. A
 * <em>selector</em> is a parameter that chooses among alternatives, or -1 if there is no choice.
 */
@NullMarked
public sealed interface CppArgument {
  /** The bound of an argument that the unit's own container gives it. */
  String OTHER_POSITION = "an iterator or handle that the container does not return by itself";

  /** The type of the selectors of entries and stubs. */
  CType.Int SELECTOR = CType.Int.OCTET;

  /** The form of a pointer that its owner gives away. */
  String RELEASED = "$0.release()";

  /** A number, pointer or plain structure. */
  record Value(int parameter, String type) implements CppArgument {}

  /** A reference to a plain object of this type; the parameter is its address. */
  record Reference(int parameter, String type) implements CppArgument {}

  /** A {@code std::string} or {@code std::string_view}; the parameter is a string of C. */
  record Text(int parameter, String type) implements CppArgument {}

  /**
   * A {@code std::span} over the first elements of an array.
   *
   * @param size the selector with their number; larger values mean the capacity
   * @param element their type
   */
  record Span(int parameter, int size, int capacity, String type, String element)
      implements Composite {
    @Override
    public Composed composed() {
      return Composed.of(
          type,
          type + "($=0, $=1)",
          List.of(new Value(parameter, element + " *"), new Length(size, capacity, "std::size_t")));
    }
  }

  /**
   * A library type that is built from a list in braces.
   *
   * @param size the selector with the number of elements; larger values mean all
   * @param longer whether values with more elements exist
   */
  record Elements(int size, String type, List<CppArgument> elements, boolean longer)
      implements Composite {
    @Override
    public Composed composed() {
      List<String> forms =
          IntStream.rangeClosed(size < 0 ? elements.size() : 0, elements.size())
              .mapToObj(count -> type + "{" + Composed.placeholders(0, count) + "}")
              .toList();
      String beyond = "a std::vector input with more than %d elements".formatted(elements.size());
      return new Composed(size, type, elements, forms, forms.size() - 1, longer ? beyond : "");
    }
  }

  /**
   * An expression over other arguments, in one of several forms.
   *
   * @param selector chooses a form, from 0
   * @param forms in them {@code $n} stands for the n-th part, and {@code $=n} for that part with
   *     exactly its type
   * @param usual the form for the other values of the selector
   * @param beyond describes the values that exist and that no form builds; empty if there are none
   */
  record Composed(
      int selector,
      String type,
      List<CppArgument> parts,
      List<String> forms,
      int usual,
      String beyond)
      implements Composite {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(=?)(\\d+)");

    /** One form, which yields every value of the type that its parts can give. */
    public static Composed of(String type, String form, List<CppArgument> parts) {
      return new Composed(-1, type, parts, List.of(form), 0, "");
    }

    /** The list of so many parts, from the first one given. */
    public static String placeholders(int first, int count) {
      return IntStream.range(first, first + count)
          .mapToObj(i -> "$" + i)
          .collect(Collectors.joining(", "));
    }

    @Override
    public Composed composed() {
      return this;
    }

    public String form(long selected) {
      return forms.get(selected < forms.size() ? (int) selected : usual);
    }

    /** The indices of the parts in a form. */
    public List<Integer> used(long selected) {
      return PLACEHOLDER
          .matcher(form(selected))
          .results()
          .map(each -> Integer.valueOf(each.group(2)))
          .distinct()
          .toList();
    }

    /**
     * The expression of a form.
     *
     * @param spelling that of a part, given whether it needs exactly its type
     */
    public String text(long selected, BiFunction<CppArgument, Boolean, String> spelling) {
      return PLACEHOLDER
          .matcher(form(selected))
          .replaceAll(
              each ->
                  Matcher.quoteReplacement(
                      spelling.apply(
                          parts.get(Integer.parseInt(each.group(2))), !each.group(1).isEmpty())));
    }
  }

  /** An argument that is built from others. Stored results fix the text of all but one. */
  sealed interface Composite extends CppArgument {
    /** The same in the general form. */
    Composed composed();

    @Override
    default int selector() {
      return composed().selector();
    }

    @Override
    default int alternatives() {
      return composed().forms().size();
    }

    @Override
    default List<CppArgument> parts() {
      return composed().parts();
    }

    @Override
    default List<CppArgument> parts(long selected) {
      Composed whole = composed();
      return whole.used(selected).stream().map(whole.parts()::get).toList();
    }
  }

  /**
   * A number of elements that fits an array.
   *
   * @param selector the number; larger values, and the lack of a selector, mean the capacity
   */
  record Length(int selector, int capacity, String type) implements CppArgument {
    @Override
    public int alternatives() {
      return capacity + 1;
    }
  }

  /**
   * A string or container with the first elements of an array of numbers. Tests list the elements.
   *
   * @param selector their number; larger values mean the capacity
   * @param element their type
   * @param text whether it is a string
   */
  record Listed(
      int parameter, int selector, int capacity, String type, String element, boolean text)
      implements CppArgument {
    @Override
    public int alternatives() {
      return capacity + 1;
    }
  }

  /**
   * The object of an {@link Instance} in an earlier argument of the same call, or in its receiver.
   */
  record Shared(int instance) implements CppArgument {}

  /**
   * A function pointer or {@code std::function} that calls a stub.
   *
   * @param selector 1 for an empty one
   */
  record Callback(int selector, String type, CppStub stub) implements CppArgument {
    @Override
    public int alternatives() {
      return 2;
    }
  }

  /** The object of the {@link Instance} that is being prepared. */
  record Self(int instance) implements CppArgument {}

  /** How a call takes an {@link Instance}. */
  enum Use {
    OBJECT,
    MOVED,
    ADDRESS
  }

  /**
   * An object in a variable.
   *
   * @param id unique in its entry
   * @param name for its variable
   * @param type the class that the call asks for
   * @param selector chooses a recipe, from 0, or is {@link #NULL} or {@link #SAME}; other values
   *     mean the first recipe, or null if there is none
   * @param same the id of an instance that may be passed instead; or -1
   * @param beyond describes the objects that exist and that no recipe builds; empty if there are
   *     none but those of other derived classes
   * @param views what tests compare of it after the unit
   */
  record Instance(
      int id,
      String name,
      String type,
      Passing passing,
      int selector,
      List<Recipe> recipes,
      int same,
      String beyond,
      List<CppEntry.View> views)
      implements CppArgument {
    public static final int NULL = 100;
    public static final int SAME = 101;
  }

  /**
   * How an instance is kept and passed.
   *
   * @param parameterType what the call declares
   * @param owner the type of the smart pointer that holds it and is passed; or empty
   */
  record Passing(String parameterType, Use use, String owner, boolean nullable) {}

  /**
   * A way to build an object of one class.
   *
   * @param fake whether Farkas has generated the class
   * @param construction its first choice is the default
   * @param preparation by default a step with a selector makes no call
   */
  record Recipe(String type, boolean fake, Step construction, List<Step> preparation) {}

  /**
   * At most one call.
   *
   * @param selector its value n chooses the n-th call, from 1
   */
  record Step(int selector, List<CppCall> choices, Kind kind) {
    public static final int SKIP = 100;

    /** What it is for. */
    public enum Kind {
      PLAIN,
      /** Its first call is made unless the selector is {@link #SKIP}. */
      USUAL,
      /** Its call changes the finished object. Such steps come last. */
      EARLIER
    }

    public Step(int selector, List<CppCall> choices) {
      this(selector, choices, Kind.PLAIN);
    }

    public boolean usual() {
      return kind == Kind.USUAL;
    }

    public boolean isEarlier() {
      return kind == Kind.EARLIER;
    }
  }

  /** The parameter that holds its value or its address; or -1. */
  default int parameter() {
    return -1;
  }

  /** The parameter that chooses among its alternatives; or -1. */
  default int selector() {
    return -1;
  }

  /** How many values of the selector, from 0, differ in meaning. It is not for an instance. */
  default int alternatives() {
    return 1;
  }

  /** Those of its {@link #parts()} that a value of the selector needs. */
  default List<CppArgument> parts(long selected) {
    return List.of();
  }

  /** The arguments from which it may be built, other than those of an object's calls. */
  default List<CppArgument> parts() {
    return List.of();
  }

  /** The objects that it may build, each after those that it needs. */
  default Stream<Instance> instances() {
    return switch (this) {
      case Instance object ->
          Stream.concat(
              object.recipes().stream()
                  .flatMap(
                      each ->
                          Stream.concat(
                              Stream.of(each.construction()), each.preparation().stream()))
                  .flatMap(step -> step.choices().stream())
                  .flatMap(CppCall::instances),
              Stream.of(object));
      default -> parts().stream().flatMap(CppArgument::instances);
    };
  }
}
