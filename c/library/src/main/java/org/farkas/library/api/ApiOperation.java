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
 * @param cpp how C++ writes it; empty in a C library
 */
@NullMarked
public record ApiOperation(
    String name,
    Purpose purpose,
    List<ApiParameter> parameters,
    ApiParameter result,
    Optional<CppInterface.Call> cpp) {
  /** As in {@code model.h}, where it also stands for the result. */
  public static final int MAX_PARAMETERS = 28;

  /** The order is that of {@code model.h}. */
  public enum Purpose {
    /** A function of the library. */
    CALL,
    /** A structure that callers fill, such as a configuration. */
    LITERAL,
    /** A structure of zeros, for a type that no function initialises. */
    ZEROED,
    FIXTURE,
    FREE,
    FEED,
    FAIL_ALLOCATION,
    FAIL_CALLBACK
  }

  ApiOperation(String name, Purpose purpose, List<ApiParameter> parameters, ApiParameter result) {
    this(name, purpose, parameters, result, Optional.empty());
  }

  /** See {@link Scenario.Operation#overload}. */
  public String overload() {
    return cpp.map(CppInterface.Call::overload).orElse("");
  }

  /** Whether it runs a function of the library, which then needs tests. */
  public boolean isTested() {
    return purpose == Purpose.CALL
        && cpp.map(it -> it.kind() == CppInterface.Kind.FUNCTION).orElse(true);
  }

  /** Whether it only stores values of the test, so that a check of them could not fail. */
  public boolean setsUp() {
    return cpp.filter(it -> it.kind() == CppInterface.Kind.SET_UP).isPresent();
  }

  public boolean isStructure() {
    return purpose == Purpose.LITERAL || purpose == Purpose.ZEROED;
  }

  /** A parameter, or the result. */
  public ApiParameter part(int position) {
    return position < parameters.size() ? parameters.get(position) : result;
  }
}
