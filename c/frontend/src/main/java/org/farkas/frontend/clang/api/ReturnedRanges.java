package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXType_Record;

import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** A test cannot keep a lazy view or another range of an unknown type, so it keeps the elements. */
@NullMarked
record ReturnedRanges(ValueReader values, TemplateProbes probes) {
  /** The call that collects the elements, if the function returns such a range; else the same. */
  Call collected(Call call, CXCursor function) {
    if (!call.result().equals(Value.NOTHING) || CppTypes.result(function).kind() != CXType_Record) {
      return call;
    }
    return probes
        .elements(expression(call, function))
        .filter(it -> !values.result(CppTypes.argument(it, 0)).equals(Value.NOTHING))
        .map(
            it ->
                new Call(
                    call.name(),
                    call.kind(),
                    new CallForm.Collected(call.form()),
                    call.parameters(),
                    values.result(it),
                    call.overloaded(),
                    call.hasMutableTwin()))
        .orElse(call);
  }

  private static String expression(Call call, CXCursor function) {
    Stream<String> receiver =
        call.parameters().stream()
            .limit(call.isMethod() ? 1 : 0)
            .map(it -> it.spelling() + (it.isConstant() ? " const &" : " &"));
    return call.form()
        .text(
            Stream.concat(receiver, CppTypes.parameters(function).stream().map(CppNames::of))
                .limit(call.parameters().size())
                .map(it -> new CallForm.Operand("std::declval<%s>()".formatted(it)))
                .toList());
  }
}
