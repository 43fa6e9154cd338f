package org.farkas.testcase;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.WeakIdentityCache;
import org.farkas.source.CType;

/** Names of the stub functions that function-pointer inputs may point to. */
public final class StubNames {
  private static final String PREFIX = "farkas_pointer_stub_";

  private static final WeakIdentityCache<CType.Function, String> NAMES =
      new WeakIdentityCache<>(type -> signature(type) + enumerations(type));

  private static final WeakIdentityCache<CType.Function, String> SIGNATURES =
      new WeakIdentityCache<>(type -> name(type, true));

  private StubNames() {}

  /** The stub for a function-pointer type; equal types give equal names. */
  public static String forPointerTo(CType.Function type) {
    return NAMES.get(type);
  }

  /** The same for types that differ only in their enumerations. Stored tests may have this name. */
  public static String signature(CType.Function type) {
    return SIGNATURES.get(type);
  }

  /** Both names, unless they are equal. */
  public static List<String> all(CType.Function type) {
    return Stream.of(forPointerTo(type), signature(type)).distinct().toList();
  }

  private static String enumerations(CType.Function type) {
    String key = enumerators(type);
    return key.isBlank() ? "" : "_" + Integer.toHexString(key.hashCode());
  }

  /** An enumeration has several spellings, but only one first constant. */
  private static String enumerators(CType type) {
    return switch (type) {
      case CType.Enumeration it when !it.constants().isEmpty() -> it.constants().getFirst().name();
      case CType.Pointer it -> enumerators(it.pointee());
      case CType.Array it -> enumerators(it.element());
      case CType.Function it ->
          Stream.concat(Stream.of(it.result()), it.parameters().stream())
              .map(StubNames::enumerators)
              .collect(Collectors.joining(" "));
      default -> "";
    };
  }

  /** The name of that stub in scenarios, which stays the same if a structure gains a member. */
  public static String inScenarios(CType.Function type) {
    return name(type, false);
  }

  private static String name(CType.Function type, boolean sizes) {
    StringBuilder key = new StringBuilder();
    append(type, sizes, key, 0);
    return PREFIX + Integer.toHexString(key.toString().hashCode());
  }

  /** A stub's name in results; empty for that of a function pointer, which the source lacks. */
  public static String nameForUser(String function) {
    return isPointerStub(function) ? "" : function;
  }

  /** A stub as the subject of a sentence. */
  public static String describe(String function) {
    return "the stub of " + (isPointerStub(function) ? "a function pointer" : function + "()");
  }

  public static boolean isPointerStub(String function) {
    return function.startsWith(PREFIX);
  }

  private static void append(CType type, boolean sizes, StringBuilder out, int depth) {
    switch (type) {
      case CType.Void _ -> out.append('v');
      case CType.Int i -> out.append(i.signed() ? 'i' : 'u').append(i.widthBits()).append(i.kind());
      case CType.Enumeration e -> append(e.underlying(), sizes, out, depth);
      case CType.Floating f -> out.append('f').append(f.valueBits());
      case CType.Pointer p -> {
        out.append(p.pointeeConst() ? "Pc" : "P");
        if (depth < 3) {
          append(p.pointee(), sizes, out, depth + 1);
        }
      }
      case CType.Array a -> {
        out.append('A').append(a.count());
        append(a.element(), sizes, out, depth);
      }
      case CType.Function f -> {
        out.append('F');
        append(f.result(), sizes, out, depth);
        f.parameters().forEach(p -> append(p, sizes, out, depth));
        out.append(f.variadic() ? "z" : "e");
      }
      case CType.Record r -> out.append('R').append(r).append(sizes ? r.sizeBytes() : 0);
      case CType.Opaque o -> out.append('O').append(o.spelling());
    }
  }
}
