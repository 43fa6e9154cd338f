package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.CppStub.Access;
import org.jspecify.annotations.NullMarked;

/** Chooses what the stub of a suite records of an argument of a class type. */
@NullMarked
record StubArguments(PlainTypes types, CppClasses classes) {
  private static final int MOST_MEMBERS = 6;

  /** The parts of the parameter at a position, or of the object that it refers to. */
  List<CppStub.Part> parts(CXType parameter, int position) {
    CXType type = CppTypes.referred(parameter);

    if (!classes.isUsers(type)) {
      return part(type, position, Access.VALUE, "").stream().toList();
    }
    if (clang_getTypeDeclaration(type).kind() == CXCursor_UnionDecl) {
      return List.of();
    }
    Stream<Optional<CppStub.Part>> fields =
        classes.visible(type, CXCursor_FieldDecl).stream()
            .filter(each -> !each.spelling().isEmpty())
            .map(each -> part(each.canonicalType(), position, Access.FIELD, each.spelling()));
    Stream<Optional<CppStub.Part>> getters =
        classes.methods(type).stream()
            .filter(each -> CppClasses.isConst(each) && CppClasses.isGetter(each))
            .map(
                each ->
                    part(
                        CppTypes.referred(CppTypes.result(each.cursor())),
                        position,
                        Access.GETTER,
                        each.spelling()));
    boolean plain = types.read(type).isPresent();
    return Stream.concat(fields, getters)
        .flatMap(Optional::stream)
        .filter(each -> plain || each.number().filter(StubArguments::hasInvalidValues).isEmpty())
        .limit(MOST_MEMBERS)
        .toList();
  }

  /** The numbers in the constant plain structure that a parameter points to, if it does. */
  static List<CppStub.Part> pointedTo(CppStub.Passed passed) {
    if (!(passed.type() instanceof CType.Pointer pointer
        && pointer.pointeeConst()
        && pointer.pointee() instanceof CType.Record record)) {
      return List.of();
    }
    return record.fields().stream()
        .filter(each -> each.type() instanceof CType.Int || each.type() instanceof CType.Floating)
        .filter(each -> !hasInvalidValues(each.type()))
        .limit(MOST_MEMBERS)
        .map(
            each ->
                new CppStub.Part(
                    passed.position(),
                    Access.FIELD_OF_POINTEE,
                    each.name(),
                    Optional.of(each.type())))
        .toList();
  }

  /** A constructor may leave such a member unset, and then UBSan reports its read. */
  private static boolean hasInvalidValues(CType type) {
    return type instanceof CType.Enumeration || type.isBool();
  }

  private Optional<CppStub.Part> part(CXType type, int position, Access access, String member) {
    Optional<CType> number = types.number(type);
    boolean integers =
        CppTypes.template(type).matches("std::(vector|array|span)")
            && types.number(CppTypes.argument(type, 0)).orElse(null) instanceof CType.Int;
    return number.isPresent() || integers || CppTypes.text(type).isPresent()
        ? Optional.of(new CppStub.Part(position, access, member, number))
        : Optional.empty();
  }
}
