package org.farkas.frontend.clang.flow;

import static org.bytedeco.llvm.global.clang.*;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.Cursors;
import org.jspecify.annotations.NullMarked;

/** Tells which functions of one file are declared never to return. */
@NullMarked
final class NoReturnFunctions {
  private static final Pattern SPECIFIER = Pattern.compile("\\b_Noreturn\\b|\\[\\[_*noreturn_*]]");

  private final Map<String, Boolean> byIdentity = new HashMap<>();

  /** False for a cursor that is no function. */
  boolean contains(CXCursor function) {
    boolean direct =
        function.kind() == CXCursor_FunctionDecl
            || (function.kind() == CXCursor_CXXMethod && clang_CXXMethod_isVirtual(function) == 0);
    return direct
        && byIdentity.computeIfAbsent(
            clang_getCursorUSR(function).getString(), _ -> declared(function));
  }

  /** The GNU attribute is part of the type; libclang shows the standard forms only as text. */
  private static boolean declared(CXCursor function) {
    String type =
        clang_getTypeSpelling(clang_getCanonicalType(clang_getCursorType(function))).getString();
    return type.endsWith("__attribute__((noreturn))")
        || SPECIFIER.matcher(Cursors.head(function)).find();
  }
}
