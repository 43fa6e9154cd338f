package org.farkas.library.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.rows.Signature;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Describes the operations of a C or C++ library for the choice of rows. */
@NullMarked
final class Signatures {
  private Signatures() {}

  /** The set has the indexes of the operations whose calls have changed nothing. */
  static List<Signature> of(LibraryApi api, Set<Integer> pure) {
    List<Signature> all = new ArrayList<>();
    for (ApiOperation each : api.operations()) {
      all.add(
          new Signature(
              each.name(),
              use(each),
              each.parameters().stream().map(it -> parameter(api, each, it)).toList(),
              objectType(api, each.result()),
              pure.contains(all.size())));
    }
    return all;
  }

  private static Signature.Use use(ApiOperation operation) {
    return switch (operation.purpose()) {
      case CALL, PROGRAM ->
          operation.setsUp() || operation.name().startsWith("std::")
              ? Signature.Use.HELPER
              : Signature.Use.CALL;
      case FIXTURE -> Signature.Use.CALL;
      case LITERAL, ARRAY, FREE, FEED, VIEW -> Signature.Use.HELPER;
      case ZEROED, ASSIGN -> Signature.Use.INVENTED;
      case FAIL_ALLOCATION -> Signature.Use.FAILED_ALLOCATION;
      case FAIL_CALLBACK -> Signature.Use.FAILED_CALLBACK;
    };
  }

  private static int objectType(LibraryApi api, ApiParameter value) {
    return (value.role() == Role.OBJECT || value.role() == Role.VARIABLE)
            && api.types().get(value.type()).type() instanceof CType.Record
        ? value.type()
        : Signature.NO_TYPE;
  }

  private static Signature.Parameter parameter(
      LibraryApi api, ApiOperation operation, ApiParameter it) {
    CType element = it.pointee().voidAsBytes();
    boolean countsZeros =
        operation.purpose() == ApiOperation.Purpose.ARRAY && it.name().equals(ApiOperation.ZEROS);
    Signature.Kind kind =
        switch (it.role()) {
          case NUMBER -> countsZeros ? Signature.Kind.OTHER : Signature.Kind.NUMBER;
          case REAL -> Signature.Kind.REAL;
          case LENGTH, END -> Signature.Kind.DERIVED;
          case CELL ->
              it.partner() >= 0
                  ? Signature.Kind.DERIVED
                  : element.isInteger() ? Signature.Kind.NUMBER : Signature.Kind.REAL;
          case DATA ->
              element.sizeBytes() == 1
                  ? Signature.Kind.DATA
                  : element.isInteger() ? Signature.Kind.INTEGERS : Signature.Kind.REALS;
          case STREAM -> Signature.Kind.DATA;
          case ANY -> Signature.Kind.ITEM;
          case OBJECT, VARIABLE -> Signature.Kind.OBJECT;
          case NOTHING, CALLBACK -> Signature.Kind.OTHER;
        };
    return new Signature.Parameter(
        kind,
        objectType(api, it),
        it.role() == Role.DATA ? (int) element.sizeBytes() * Byte.SIZE : EngineInput.bits(it),
        it.integer().map(CType.Int::signed).orElse(true),
        Signature.Domain.valueOf(it.domain().name()),
        it.choices().stream().map(CType.EnumConstant::value).toList(),
        it.isConstant(),
        it.mayBeNull()
            && it.role() != Role.END
            && it.role() != Role.NOTHING
            && !(operation.purpose() == ApiOperation.Purpose.ASSIGN && it.member().isEmpty()),
        it.elements() == 0 && !it.isEmbeddedArray() && !it.passes(CppInterface.Passing.ELEMENTS),
        it.role() == Role.STREAM,
        it.role() == Role.CELL);
  }
}
