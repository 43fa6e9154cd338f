package org.farkas.frontend.clang.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * The calls that a test of a C++ library can make, and the classes of their objects.
 *
 * @param classes by their names
 * @param constants the enumerators that convert to numbers, by their qualified names
 * @param exceptions the classes that tests can expect, each before its bases
 * @param names those at file scope, which no variable may have
 * @param offered the names of the functions for callers, also of those that have no call
 */
@NullMarked
public record CppInterface(
    List<Call> calls,
    SequencedMap<String, Type> classes,
    SequencedMap<String, Long> constants,
    List<String> exceptions,
    Set<String> names,
    Set<String> offered) {
  /** That of a program without public headers. */
  public static final CppInterface EMPTY =
      new CppInterface(
          List.of(), new LinkedHashMap<>(), new LinkedHashMap<>(), List.of(), Set.of(), Set.of());

  /** How a value gets into or out of a call. */
  public enum Passing {
    /** As in C: a number, or a pointer to numbers, to bytes or to a pointer. */
    PLAIN,
    /** A pointer to an object. */
    POINTER,
    REFERENCE,
    COPY,
    MOVE,
    /** A string or a view that is made from a literal. */
    STRING,
    /** A container that is made from a list of numbers. */
    ELEMENTS,
    /** The result of a constructor. */
    CONSTRUCTION
  }

  /**
   * A parameter or a result.
   *
   * @param type as C would pass it; an object is a pointer to a record
   * @param spelling the type in C++; of an object or a referenced number, without its qualifiers
   * @param isTemporary whether it is a number or a text to which no variable binds, as for {@code
   *     int &&}
   */
  public record Value(
      String name, CType type, Passing passing, String spelling, boolean isTemporary) {
    Value(String name, CType type, Passing passing, String spelling) {
      this(name, type, passing, spelling, false);
    }

    static final Value NOTHING = new Value("", new CType.Void(), Passing.PLAIN, "void");

    Value named(String other) {
      return new Value(other, type, passing, spelling, isTemporary);
    }

    Value temporary() {
      return new Value(name, type, passing, spelling, true);
    }

    Value passed(Passing other) {
      return new Value(name, type, other, spelling);
    }

    public boolean isConstant() {
      return type instanceof CType.Pointer it && it.pointeeConst();
    }

    /** The name of the class of its object. */
    public Optional<String> objectClass() {
      return type instanceof CType.Pointer it && it.pointee() instanceof CType.Record record
          ? Optional.of(record.spelling())
          : Optional.empty();
    }
  }

  /** Whose code a call runs. */
  public enum Kind {
    /** A function that the library defines. */
    FUNCTION,
    /** A virtual function, a fake, or a getter of a member variable or of a standard type. */
    HELPER,
    /** Gives a member variable or a standard object a value of the test, which needs no check. */
    SET_UP,
    /** Reads a part of a standard object that only exists in some states, so only views call it. */
    VIEW,
    FIXTURE,
    RELEASE,
    /** Runs {@code main} in a process of its own. */
    PROGRAM
  }

  /**
   * One kind of step.
   *
   * @param name qualified, without template arguments
   * @param overloaded whether the types of the arguments choose the function
   * @param hasMutableTwin whether only a constant object chooses this method
   */
  public record Call(
      String name,
      Kind kind,
      CallForm form,
      List<Value> parameters,
      Value result,
      boolean overloaded,
      boolean hasMutableTwin) {
    /** The name of the parameter of a method that stands for its object. */
    public static final String RECEIVER = "this";

    static Call helper(String name, CallForm form, Value result, Value... parameters) {
      return new Call(name, Kind.HELPER, form, List.of(parameters), result, true, false);
    }

    static Call setUp(String name, CallForm form, Value result, Value... parameters) {
      return new Call(name, Kind.SET_UP, form, List.of(parameters), result, true, false);
    }

    /** The same call, in which one value gives the argument at a position and the next one. */
    Call spreading(int position, Value source, String first, String second) {
      List<Value> all = new ArrayList<>(parameters);
      all.subList(position, position + 2).clear();
      all.add(position, source);
      return new Call(
          name,
          kind,
          new CallForm.Spread(form, position, first, second),
          all,
          result,
          overloaded,
          hasMutableTwin);
    }

    /** Whether it is a {@code new} expression, whose result is never null. */
    public boolean allocates() {
      return form instanceof CallForm.Allocation;
    }

    /** Whether it gives arguments to a template. These apply to all templates of its name. */
    public boolean namesInstance() {
      return (form instanceof CallForm.Method(String method) && method.endsWith(">"))
          || (form instanceof CallForm.Function(String function) && function.endsWith(">"));
    }

    public boolean isMethod() {
      return !parameters.isEmpty() && parameters.getFirst().name().equals(RECEIVER);
    }

    public String simpleName() {
      return name.replaceFirst("^.*::(?=~?\\w+$|operator)", "");
    }

    /** Tells it from other calls of the same name. */
    public String overload() {
      List<CallForm.Operand> numbered =
          IntStream.range(0, parameters.size())
              .mapToObj(i -> new CallForm.Operand("$" + i))
              .toList();
      return new ContentHash()
          .add(
              (form instanceof CallForm.Collected(CallForm inner) ? inner : form).text(numbered)
                  + (result.passing() == Passing.CONSTRUCTION ? result.spelling() : ""))
          .add(
              parameters.stream()
                  .map(it -> it.spelling() + it.passing() + it.isConstant())
                  .collect(Collectors.joining()))
          .toString()
          .substring(0, 6);
    }
  }

  /**
   * A class, or another type that a test keeps in a variable.
   *
   * @param record has its public members of numbers and texts
   * @param bases all public ones
   * @param text the expression that gives the contents of {@code $0} as a string; may be empty
   * @param hides the names that it and its bases declare, as {@code CLASS::NAME}, except those of
   *     public overriders
   * @param definition of a fake; else empty
   */
  public record Type(
      CType.Record record,
      List<String> bases,
      boolean polymorphic,
      String text,
      Set<String> hides,
      String definition) {}

  /**
   * Whether a fake is an argument of a class template. The meter then runs the search's marked
   * instance, so the search and the suite must have one such class, and one log.
   */
  public boolean isStandIn(Type fake) {
    Pattern argument = Pattern.compile("[<, ]" + Pattern.quote(fake.record().spelling()) + "[,>]");
    return !fake.definition().isEmpty()
        && classes.keySet().stream().anyMatch(argument.asPredicate());
  }

  /** The same, but some functions are the user's fixtures. */
  public CppInterface withFixtures(Set<String> functions) {
    return with(
        calls.stream()
            .map(
                it ->
                    functions.contains(it.name)
                        ? new Call(
                            it.name,
                            Kind.FIXTURE,
                            it.form,
                            it.parameters,
                            it.result,
                            it.overloaded,
                            it.hasMutableTwin)
                        : it)
            .toList());
  }

  private CppInterface with(List<Call> others) {
    return new CppInterface(others, classes, constants, exceptions, names, offered);
  }

  /** The same with a further call. */
  public CppInterface plus(Call call) {
    return with(Stream.concat(calls.stream(), Stream.of(call)).toList());
  }

  /** The same without some calls. */
  public CppInterface without(Set<Call> refused) {
    return with(calls.stream().filter(it -> !refused.contains(it)).toList());
  }
}
