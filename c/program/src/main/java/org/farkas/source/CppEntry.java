package org.farkas.source;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.source.tree.Expression;
import org.jspecify.annotations.NullMarked;

/**
 * The calls that a test of a C++ function makes. They become a script with the parameters of a C
 * function, which searches, checker and replay take for the unit. The emitter writes the calls that
 * an input vector selects.
 *
 * <p>The function returns a structure: {@link #STEP}, {@link #THROWN}, and the members of views.
 *
 * @param unit its arguments include the object of a method; of a constructor or destructor it is
 *     only that object
 * @param result what tests compare of the unit's result
 * @param earlier by id, the results of calls that prepare an object
 * @param exceptions the types that are told apart, derived classes before their bases
 * @param omitted the ids of calls that the compiler has refused
 * @param idle the ids of assignments that tests leave out, because no code reads their values
 * @param procedures the ids of the preparing calls that return nothing
 * @param effects what tests can observe beyond the views
 */
@NullMarked
public record CppEntry(
    CppCall unit,
    List<View> result,
    Map<Integer, View> earlier,
    List<String> exceptions,
    Set<Integer> omitted,
    Set<Integer> idle,
    Set<Integer> procedures,
    Effects effects) {
  /** The member with the id of the last call that began. */
  public static final String STEP = "step";

  /** The member with 0, or 1 + the index of the exception's type; other types follow the list. */
  public static final String THROWN = "thrown";

  /** What an entry is called in the C++ text; its symbol is the plain name. */
  public static String identifier(String name) {
    return "__farkas_entry_" + name;
  }

  /**
   * A plain part of a value, which tests compare.
   *
   * @param member gets the part; an array gets the first characters of a string
   * @param path its expression, in which {@link #WHOLE} stands for the value
   * @param guard the member with a size, if the part exists only for some sizes; else empty
   * @param index the part exists if that size is greater
   * @param read the path with which an entry reads the part. It calls none of the user's functions,
   *     because they would count as covered although a test may omit the comparison.
   */
  public record View(String member, Expression path, String guard, int index, Expression read) {
    /** The path of the value itself. */
    public static final Expression WHOLE = new Expression.Name("@");

    /** The view of a whole plain value. */
    public View(String member) {
      this(member, WHOLE, "", 0, WHOLE);
    }

    public String readOf(String value) {
      return read.replace(WHOLE, new Expression.Name(value)).text();
    }

    /** The names of the members and getters that lead to the part; none if it needs other steps. */
    public List<String> names() {
      List<String> names = new ArrayList<>();
      for (Expression node : path.nodes()) {
        if (node instanceof Expression.Member it) {
          names.add(it.name());
        } else if (!node.equals(WHOLE) && !(node instanceof Expression.Call)) {
          return List.of();
        }
      }
      return names;
    }

    /** Stored hashes contain this text, so it has no {@code read}. */
    @Override
    public String toString() {
      return "View[member=%s, pattern=%s, guard=%s, index=%d]"
          .formatted(member, path.text(), guard, index);
    }
  }

  /**
   * What the unit produces.
   *
   * @param resultType in C++
   * @param constant whether it is a {@code const} method
   * @param written the names of the data members that it may change
   * @param callees the simple names of the functions that it may call, also through others
   */
  public record Effects(
      boolean returnsValue,
      String resultType,
      boolean constant,
      Set<String> written,
      Set<String> callees,
      Observers observers) {
    /** The {@code &} or {@code &&} of its result's type; or empty. */
    public String reference() {
      return resultType.endsWith("&&") ? "&&" : resultType.endsWith("&") ? "&" : "";
    }
  }

  /**
   * What the tests of a file can look at. A recording of each test finds the values.
   *
   * @param members by the name of a class
   * @param state by the name of a class
   * @param enumerations the types of such values, by name
   * @param variables the public variables of class types
   * @param withInitialisers the plain structures in which {@code = {}} may not give zeros
   * @param zeroed as {@code Class::member}, the numbers and arrays of numbers that are zero in a
   *     new object
   * @param discarded the names of the functions whose result some call ignores
   */
  public record Observers(
      Map<String, List<Observer>> members,
      Map<String, List<DataMember>> state,
      Map<String, CType.Enumeration> enumerations,
      List<String> variables,
      Set<String> withInitialisers,
      Set<String> zeroed,
      Set<String> discarded) {}

  /**
   * A public data member, or the call of a method that only reads.
   *
   * @param text what follows the dot
   * @param constant whether a constant object has it
   * @param reads the names of the data members that it depends on
   */
  public record Observer(String text, boolean constant, Set<String> reads) {}

  /**
   * A member that tests compare and that the views of an entry may lack.
   *
   * @param owner the class that declares it
   * @param type as which tests read it
   * @param hidden whether it is private or protected, and no getter returns it
   */
  public record DataMember(String owner, String name, String type, boolean hidden) {
    /** Precedes the name of a hidden member in a path. */
    public static final String HIDDEN = "?";
  }

  /** The same without one call. */
  public CppEntry without(int call) {
    Set<Integer> more = new HashSet<>(omitted);
    more.add(call);
    return new CppEntry(
        unit, result, earlier, exceptions, Set.copyOf(more), idle, procedures, effects);
  }

  /** Whether it may assign members that overlap. */
  public boolean assignsToUnion() {
    return preparingSteps()
        .flatMap(step -> step.choices().stream())
        .anyMatch(call -> call.form() == CppCall.Form.UNION_ASSIGNMENT);
  }

  /** The steps that may change its finished objects before the unit gets them. */
  public List<CppArgument.Step> earlierSteps() {
    return preparingSteps().filter(CppArgument.Step::isEarlier).toList();
  }

  private Stream<CppArgument.Step> preparingSteps() {
    return instances().stream()
        .flatMap(object -> object.recipes().stream())
        .flatMap(recipe -> recipe.preparation().stream());
  }

  /** The objects that it may build, each after those that it needs. */
  public List<CppArgument.Instance> instances() {
    return unit.instances().toList();
  }
}
