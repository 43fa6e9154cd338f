package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;

import java.util.List;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Chooses how a stub of C++ makes its result from that of a stub of C. */
@NullMarked
final class StubResults {
  /** Calls the stub of C, and ignores its result. */
  static final String SKIPPED = "@; ";

  private final PlainTypes types;

  StubResults(PlainTypes types) {
    this.types = types;
  }

  /**
   * How a stub gets its result.
   *
   * @param type that the stub of C returns
   * @param spelling of that in C++
   * @param complete whether it can yield every value of the declared type
   */
  record Outcome(CType type, String spelling, String ending, boolean complete) {}

  Outcome outcome(StubPlan.Shape shape, CXType result) {
    CXType referred = CppTypes.referred(result);
    String type = CppNames.unqualified(referred);
    boolean reference = CppTypes.isReference(result);
    Optional<CType> plain = types.read(referred).filter(StubPlan::isResult);
    if (plain.isPresent()) {
      String kept = "static %s result; result = @; return result;".formatted(type);
      return new Outcome(plain.get(), type, reference ? kept : "return @;", !reference);
    }
    if (type.equals("std::basic_string<char>") && !reference) {
      String ending = "const char *text = @; return text ? text : \"\";";
      return new Outcome(types.characters(), "const char *", ending, false);
    }
    Optional<CType> inner =
        CppTypes.template(result).equals("std::optional")
            ? types.read(CppTypes.argument(result, 0))
            : Optional.empty();
    if (inner.isPresent()) {
      String name = "farkas_optional<%s>".formatted(CppNames.of(CppTypes.argument(result, 0)));
      String ending = "auto result = @; if (!result.present) return {}; return result.value;";
      return new Outcome(optional(name, inner.get()), name, ending, true);
    }
    boolean none = result.kind() == CXType_Void;
    String ending = none ? "@;" : SKIPPED + (reference ? referring(shape, type) : "return {};");
    return new Outcome(new CType.Void(), "void", ending, none);
  }

  private static CType optional(String name, CType value) {
    CType.Record record = new CType.Record(name, false);
    int offset = value.alignBytes();
    record.complete(
        offset + value.sizeBytes(),
        offset,
        List.of(
            new CType.Field("present", ResultViews.BOOL, 0, -1),
            new CType.Field("value", value, (long) offset * Byte.SIZE, -1)));
    return record;
  }

  /** Returns a reference to an object of a class. */
  private static String referring(StubPlan.Shape shape, String type) {
    boolean own =
        shape
            .declaration()
            .filter(each -> clang_CXXMethod_isStatic(each.cursor()) == 0)
            .map(each -> CppNames.of(CppTypes.of(clang_getCursorSemanticParent(each.cursor()))))
            .filter(type::equals)
            .isPresent();
    return own ? "return *this;" : "static %s result{}; return result;".formatted(type);
  }
}
