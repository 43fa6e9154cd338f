package org.farkas.source;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The calls that a test of a C++ function makes. The front end appends them to the program as a
 * function with C linkage, which searches, checker and replay take for the unit. The emitter writes
 * the calls that an input vector selects.
 *
 * <p>The function returns a structure: {@link #STEP}, {@link #THROWN}, and the results of calls.
 *
 * @param objectType the class of the object that the first step builds; empty if there is none
 * @param exceptions the types that are told apart, derived classes before their bases
 */
@NullMarked
public record CppEntry(String objectType, List<Step> steps, List<String> exceptions) {
  /** The member with the index of the last step that began. */
  public static final String STEP = "step";

  /** The member with 0, or 1 + the index of the exception's type; other types follow the list. */
  public static final String THROWN = "thrown";

  /** The variable that holds the object, in entries and in tests. */
  public static final String OBJECT = "object";

  /** What an entry is called in the C++ text; its symbol is the plain name. */
  public static String identifier(String name) {
    return "__farkas_entry_" + name;
  }

  public enum Kind {
    /** Builds the object; the first choice is the default. */
    CONSTRUCT,
    /** May change the object; by default there is no call. */
    PREPARE,
    /** Calls the unit; a destructor needs no call. */
    UNIT,
    /** Reads the object. */
    OBSERVE
  }

  /**
   * At most one call.
   *
   * @param selector the index of the parameter whose value n selects the n-th choice, from 1; -1 if
   *     there is no such parameter
   */
  public record Step(Kind kind, int selector, List<Call> choices) {
    /** The call for a value of the selector. */
    public Optional<Call> chosen(long value) {
      if (value >= 1 && value <= choices.size()) {
        return Optional.of(choices.get((int) value - 1));
      }
      return kind == Kind.PREPARE ? Optional.empty() : choices.stream().findFirst();
    }
  }

  /**
   * A call.
   *
   * @param callee the text before the parenthesis; if it starts with a dot, the first argument
   *     stands before it
   * @param overloaded whether the arguments need their exact types
   * @param result the member that gets the result; empty if that is not plain
   * @param views what is kept of a result that is not plain
   */
  public record Call(
      String callee,
      List<Argument> arguments,
      boolean overloaded,
      String result,
      List<View> views) {
    /** A call whose result is plain, or dropped. */
    public Call(String callee, List<Argument> arguments, boolean overloaded, String result) {
      this(callee, arguments, overloaded, result, List.of());
    }

    /** Its text with these expressions as arguments. */
    public String text(List<String> values) {
      int receivers = callee.startsWith(".") ? 1 : 0;
      return "%s%s(%s)"
          .formatted(
              receivers == 1 ? values.getFirst() : "",
              callee,
              String.join(", ", values.subList(receivers, values.size())));
    }
  }

  /**
   * An argument.
   *
   * @param parameter the index of the entry's parameter
   * @param type in C++; of a reference, the type that it refers to
   * @param elements of an argument that is built from a list of numbers
   */
  public record Argument(int parameter, String type, Passing passing, List<Argument> elements) {
    public Argument(int parameter, String type, Passing passing) {
      this(parameter, type, passing, List.of());
    }

    /** The expression that builds it from these elements. */
    public String built(List<String> values) {
      return type + "{" + String.join(", ", values) + "}";
    }
  }

  /**
   * A part of a result of a library type.
   *
   * @param member that gets the part; an array gets the first characters of a string
   * @param accessor what follows the result to yield the part, such as {@code .size()}
   */
  public record View(String member, String accessor) {}

  /** What the entry gets for an argument. */
  public enum Passing {
    VALUE,
    /** Its address. */
    REFERENCE,
    /** A string of C, from which a {@code std::string} or {@code std::string_view} is made. */
    TEXT,
    /** Its elements, as for {@code std::array}. It has no parameter of its own. */
    ALL_ELEMENTS,
    /** How many of its elements it has, as for {@code std::optional}; a larger number means all. */
    SOME_ELEMENTS,
    /** The same for {@code std::vector}, of which longer ones exist. */
    FIRST_ELEMENTS
  }
}
