package org.farkas.library.api;

import java.util.List;
import java.util.Optional;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Function types that a file can declare without the headers that name their parts. */
@NullMarked
public final class PlainTypes {
  private PlainTypes() {}

  /**
   * Empty if the function passes a structure.
   *
   * @param keepsTags whether pointers to structures keep their tags; else they become void pointers
   */
  public static Optional<CType.Function> of(CType.Function type, boolean keepsTags) {
    List<CType> parameters =
        type.parameters().stream().flatMap(it -> plain(it, keepsTags).stream()).toList();
    return plain(type.result(), keepsTags)
        .filter(_ -> parameters.size() == type.parameters().size())
        .map(result -> new CType.Function(result, parameters, type.variadic(), true));
  }

  private static Optional<CType> plain(CType type, boolean keepsTags) {
    return switch (type) {
      case CType.Void _ -> Optional.of(type);
      case CType.Enumeration it -> plain(it.underlying(), keepsTags);
      case CType.Int it when PoolTypes.isPlainNumber(it) ->
          Optional.of(
              new CType.Int(spelling(it), it.widthBits(), it.signed(), it.kind(), it.alignBytes()));
      case CType.Floating it when PoolTypes.isPlainNumber(it) ->
          Optional.of(
              new CType.Floating(
                  it.sizeBytes() == Float.BYTES ? "float" : "double",
                  it.valueBits(),
                  it.sizeBytes(),
                  it.alignBytes()));
      case CType.Function it -> of(it, keepsTags).map(CType.class::cast);
      case CType.Pointer it when keepsTags && it.pointee() instanceof CType.Record record ->
          Optional.of(record.spelling())
              .filter(tag -> tag.startsWith("struct "))
              .map(tag -> it.to(new CType.Record(tag, false), 0));
      case CType.Pointer it ->
          plain(it.pointee(), keepsTags)
              .or(() -> Optional.of(new CType.Void()).filter(_ -> !keepsTags))
              .map(to -> it.to(to, it.elements()));
      default -> Optional.empty();
    };
  }

  private static String spelling(CType.Int type) {
    if (type.spelling().matches("((un)?signed ?|char|short ?|int|long ?)+|size_t")) {
      return type.spelling();
    }
    return type.isBool()
        ? "_Bool"
        : type.isChar()
            ? "char"
            : "%sint%d_t".formatted(type.signed() ? "" : "u", type.widthBits());
  }
}
