package org.farkas.library.api;

import java.util.List;
import java.util.Optional;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * One kind of step of a test.
 *
 * @param name of the function, or of the type that it makes
 * @param overload tells it from others of its name; see {@link Scenario.Operation#overload}
 * @param cpp how C++ writes it; empty in a C library
 */
@NullMarked
public record ApiOperation(
    String name,
    Purpose purpose,
    List<ApiParameter> parameters,
    ApiParameter result,
    String overload,
    Optional<CppInterface.Call> cpp) {
  /** As in {@code model.h}, where it also stands for the result. */
  public static final int MAX_PARAMETERS = 40;

  /** A test lists so many elements of an array, or words of a command line. */
  public static final int MAX_ELEMENTS = 8;

  /** The last parameter of an array: how many elements of zeros follow the listed ones. */
  public static final String ZEROS = "zeros";

  /** The last parameter of a program: the file that is its standard input. */
  public static final String INPUT = "input";

  /** The overload of a variadic function starts so. A letter for each further argument follows. */
  static final String WITH_FURTHER = "with_";

  /** The same for a function that takes these arguments as a {@code va_list}. */
  static final String WITH_LIST = "list_";

  /** {@code model.h} has the same names. */
  public enum Purpose {
    /** A function of the library. */
    CALL,
    /** A structure that callers fill, such as a configuration. */
    LITERAL,
    /** A state of zeros and callbacks, which its constructor or no function initialises. */
    ZEROED,
    /** An array of structures or pointers. An element that is NULL is left out. */
    ARRAY,
    /** Sets a member of its first argument, or a buffer and its length. */
    ASSIGN,
    /** Runs {@code main} with the words that are not NULL. */
    PROGRAM,
    FIXTURE,
    FREE,
    FEED,
    /** Only a view calls it, after it has checked that the call is valid. */
    VIEW,
    FAIL_ALLOCATION,
    FAIL_CALLBACK
  }

  ApiOperation(String name, Purpose purpose, List<ApiParameter> parameters, ApiParameter result) {
    this(name, purpose, parameters, result, "", Optional.empty());
  }

  public Scenario.Form form() {
    if (isStructure()
        || purpose == Purpose.ARRAY
        || result.passes(CppInterface.Passing.CONSTRUCTION)) {
      return Scenario.Form.CONSTRUCT;
    }
    return purpose == Purpose.ASSIGN ? Scenario.Form.ASSIGN : Scenario.Form.CALL;
  }

  /** Whether it calls a C function with variable arguments. */
  public boolean isVariadic() {
    return cpp.isEmpty() && !overload.isEmpty();
  }

  /** Whether it passes them as a {@code va_list}. */
  public boolean passesList() {
    return isVariadic() && overload.startsWith(WITH_LIST);
  }

  /** How many variable arguments it passes. Its overload has a letter for each. */
  public int furtherCount() {
    return isVariadic() ? overload.length() - overload.indexOf('_') - 1 : 0;
  }

  /** Whether the parameter at a position is one of these. */
  public boolean isFurther(int position) {
    return position >= parameters.size() - furtherCount();
  }

  /** The other forms of a variadic function get tests only for what these cannot reach. */
  public boolean isUsualForm() {
    return furtherCount() == 0 || overload.endsWith("_" + VariableArguments.INTEGER);
  }

  /** Whether it runs a function of the library, which then needs tests. */
  public boolean isTested() {
    return purpose == Purpose.PROGRAM
        || (purpose == Purpose.CALL
            && cpp.map(it -> it.kind() == CppInterface.Kind.FUNCTION).orElse(true));
  }

  /** Whether it only stores values of the test, so that a check of them could not fail. */
  public boolean setsUp() {
    return purpose == Purpose.ASSIGN
        || cpp.filter(it -> it.kind() == CppInterface.Kind.SET_UP).isPresent();
  }

  public boolean isStructure() {
    return purpose == Purpose.LITERAL || purpose == Purpose.ZEROED;
  }

  /** A parameter, or the result. */
  public ApiParameter part(int position) {
    return position < parameters.size() ? parameters.get(position) : result;
  }
}
