package org.farkas.testcase.cpp;

import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.cpp.HiddenAccess;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Recognises the C++ tests that need {@code --private-access}. */
@NullMarked
public final class PrivateInputs {
  private PrivateInputs() {}

  /** Whether a test sets private members. */
  public static boolean setsMembers(InputVector inputs) {
    return inputs.layout().objects().stream()
        .filter(each -> each.origin() instanceof InputObject.Parameter)
        .filter(each -> each.name().endsWith(HiddenAccess.SELECTOR))
        .anyMatch(each -> inputs.values().get(each.id()).bits(0, Byte.SIZE) == 1);
  }

  /** Whether it does that, or calls a private method. */
  public static boolean usedBy(InputVector inputs, SourceModel source) {
    return setsMembers(inputs)
        || source
            .function(inputs.layout().function())
            .flatMap(FunctionInfo::cpp)
            .flatMap(CppFunction::entry)
            .filter(entry -> HiddenAccess.isPrivate(entry.unit().callee()))
            .isPresent();
  }
}
