package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.*;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the functions that use a type which Arm or RISC-V lays out differently from this machine.
 * Both align 64-bit types to 8 bytes, where 32-bit x86 takes 4; their {@code long double} is not
 * x87's; and their C library is not glibc. With a flag such as {@code -ffast-math}, all floats
 * count too.
 */
@NullMarked
public final class TargetLayouts {
  private static final Pattern LIBRARY_TYPES =
      Pattern.compile("u?int_fast8_t|(time|clock|wchar|wint|dev|ino|uid|gid|nlink|sigset)_t");
  private static final Pattern WIDE_LIBRARY_TYPES = Pattern.compile("u?int_fast(16|32)_t");

  /** Operands of {@code sizeof} and {@code _Alignof} that have no node. */
  private static final Pattern BUILT_IN_OPERAND = Pattern.compile("long\\s+double|(?i:alignof)");

  private final Optional<CrossTarget> target;
  private final Optional<String> inexactFloats;
  private final TranslationUnit unit;
  private final String text;
  private final Map<Long, Optional<String>> known = new HashMap<>();
  private final Map<String, String> reasons = new HashMap<>();
  private final Set<String> functions = new HashSet<>();
  private Optional<String> ofAllFunctions = Optional.empty();

  /** Starts with a parsed, preprocessed text. */
  public TargetLayouts(ClangFlags flags, TranslationUnit unit, String text) {
    this.target = flags.target();
    this.inexactFloats =
        target.flatMap(CrossTarget::inexactFloats).or(flags.replaced()::inexactFloats);
    this.unit = unit;
    this.text = text;
  }

  /** Adds a declaration at file scope, with its IR name. */
  public void add(AstNode declaration, String name) {
    if ((target.isEmpty() && inexactFloats.isEmpty())
        || declaration.kind() == CXCursor_StaticAssert) {
      return;
    }
    if (declaration.kind() == CXCursor_FunctionDecl) {
      functions.add(name);
      firstUse(declaration).ifPresent(reason -> reasons.putIfAbsent(name, reason));
    } else if (ofAllFunctions.isEmpty()) {
      ofAllFunctions = firstMeasurement(declaration);
    }
  }

  /** By IR name of a function, why proofs about it do not hold for the target. */
  public Map<String, String> differences() {
    ofAllFunctions.ifPresent(reason -> functions.forEach(f -> reasons.putIfAbsent(f, reason)));
    return reasons;
  }

  /** A size or an offset may reach any function as a constant, or as the length of an array. */
  private Optional<String> firstMeasurement(AstNode node) {
    boolean measures =
        node.kind() == CXCursor_UnaryExpr
            || node.kind() == CXCursor_FloatingLiteral
            || node.kind() == CXCursor_MemberRefExpr
            || (node.kind() == CXCursor_UnexposedExpr
                && node.children().stream().anyMatch(child -> child.kind() == CXCursor_TypeRef));
    if (measures) {
      return firstUse(node);
    }
    return node.children().stream().flatMap(each -> firstMeasurement(each).stream()).findFirst();
  }

  private Optional<String> firstUse(AstNode node) {
    if (node.kind() == CXCursor_UnaryExpr
        && target.isPresent()
        && BUILT_IN_OPERAND.matcher(text.substring(node.start(), node.end())).find()) {
      return Optional.of(differs(text.substring(node.start(), node.end())));
    }
    Optional<String> reason = difference(node.type());
    for (int i = 0; reason.isEmpty() && i < node.children().size(); i++) {
      reason = firstUse(node.child(i));
    }
    return reason;
  }

  private Optional<String> difference(CXType type) {
    if (type.kind() == CXType_Invalid) {
      return Optional.empty();
    }
    long identity = type.data(0).address();
    Optional<String> reason = known.get(identity);
    if (reason == null) {
      reason = ofValue(type);
      CXType pointee = clang_getPointeeType(type);
      pointee = pointee.kind() == CXType_Invalid ? clang_getPointeeType(canonical(type)) : pointee;
      if (reason.isEmpty() && pointee.kind() != CXType_Invalid && !isLibraryRecord(pointee)) {
        reason = ofValue(pointee);
      }
      known.put(identity, reason);
    }
    return reason;
  }

  private Optional<String> ofValue(CXType type) {
    int kind = type.kind();
    if (kind == CXType_Elaborated) {
      return ofValue(clang_Type_getNamedType(type));
    }
    if (kind == CXType_Typedef) {
      CXCursor declaration = clang_getTypeDeclaration(type);
      return target.isPresent() && isLibraryTypedef(declaration)
          ? Optional.of(differs(spelling(type)))
          : ofValue(clang_getTypedefDeclUnderlyingType(declaration));
    }
    if (clang_getElementType(type).kind() != CXType_Invalid) {
      return ofValue(clang_getElementType(type));
    }
    CXType plain = canonical(type);
    if (plain.kind() == CXType_Float
        || plain.kind() == CXType_Double
        || (plain.kind() == CXType_LongDouble && target.isEmpty())) {
      return inexactFloats.map(flag -> flag + " is not modelled");
    }
    if (plain.kind() == CXType_LongDouble
        || (plain.kind() == CXType_Record
            && target.isPresent()
            && (isLibraryRecord(plain) || isPaddedOtherwise(plain)))) {
      return Optional.of(differs(spelling(clang_getUnqualifiedType(plain))));
    }
    return plain.kind() == CXType_Record
        ? unit.fields(plain).stream()
            .flatMap(field -> ofValue(clang_getCursorType(field)).stream())
            .findFirst()
        : Optional.empty();
  }

  private boolean isPaddedOtherwise(CXType record) {
    for (CXCursor field : unit.fields(record)) {
      CXType type = clang_getCursorType(field);
      boolean bitField = clang_Cursor_isBitField(field) != 0;
      // On Arm and AArch64, an unnamed bit-field also aligns its structure.
      if (bitField
          && target.orElseThrow().family() != CrossTarget.Family.RISC_V
          && Cursors.name(field).isEmpty()
          && clang_Type_getAlignOf(type) > clang_Type_getAlignOf(record)) {
        return true;
      }
      if (holdsEightBytes(type)
          && clang_Type_getAlignOf(record) >= Integer.BYTES // otherwise it is packed
          && ((bitField && clang_Type_getAlignOf(type) < Long.BYTES)
              || (!bitField && clang_Cursor_getOffsetOfField(field) % Long.SIZE != 0)
              || clang_Type_getSizeOf(record) % Long.BYTES != 0)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the target aligns a type to 8 bytes. */
  private boolean holdsEightBytes(CXType type) {
    CXType plain = canonical(type);
    if (clang_getElementType(plain).kind() != CXType_Invalid) {
      return holdsEightBytes(clang_getElementType(plain));
    }
    if (plain.kind() != CXType_Record) {
      return clang_Type_getSizeOf(plain) == Long.BYTES;
    }
    return clang_Type_getAlignOf(plain) >= Integer.BYTES
        && unit.fields(plain).stream().anyMatch(f -> holdsEightBytes(clang_getCursorType(f)));
  }

  private boolean isLibraryTypedef(CXCursor declaration) {
    String name = Cursors.name(declaration);
    return Cursors.inSystemHeader(declaration)
        && (LIBRARY_TYPES.matcher(name).matches()
            || (target.orElseThrow().wide() && WIDE_LIBRARY_TYPES.matcher(name).matches()));
  }

  private static boolean isLibraryRecord(CXType type) {
    CXType plain = canonical(type);
    return plain.kind() == CXType_Record
        && (Cursors.inSystemHeader(plain) || spelling(plain).endsWith("struct _reent"));
  }

  private static CXType canonical(CXType type) {
    return clang_getCanonicalType(type);
  }

  private static String spelling(CXType type) {
    return clang_getTypeSpelling(type).getString().replaceAll(" at .*:\\d+:\\d+", "");
  }

  private static String differs(String what) {
    return "'%s' may be laid out differently on the target".formatted(what);
  }
}
