package org.farkas.emit.request;

import java.util.HashSet;
import java.util.Set;
import org.farkas.source.CppStub;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/** Names the parts of a suite that can be left out one by one: tests and definitions. */
@NullMarked
public final class SuiteParts {
  private SuiteParts() {}

  public static String test(EmissionTest test) {
    return test(test.id());
  }

  public static String test(String id) {
    return "test " + id;
  }

  public static String stub(String symbol) {
    return "the stub for " + symbol.replace(CppStub.PREFIX, "");
  }

  public static String variable(String symbol) {
    return "the definition of " + symbol;
  }

  /** A fake class or a callback of C++. */
  public static String fake(String name) {
    return "the test double " + name;
  }

  /** The stubs and variables that a test uses. */
  public static Set<String> usedBy(EmissionTest test) {
    Set<String> parts = new HashSet<>();
    test.inputs().stubCalls().forEach(call -> parts.add(stub(call.function())));
    test.run()
        .stubCalls()
        .forEach(
            (name, calls) -> {
              if (calls > 0) {
                parts.add(stub(name));
              }
            });
    for (InputObject object : test.inputs().layout().objects()) {
      if (object.origin() instanceof InputObject.Global global) {
        parts.add(variable(global.irName()));
      } else if (object.origin() instanceof InputObject.InitialVariable initial) {
        parts.add(variable(initial.irName()));
      }
    }
    return parts;
  }
}
