package org.farkas.frontend.clang.flow;

import static org.bytedeco.llvm.global.clang.*;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXPrintingPolicy;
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
    if (type.endsWith("__attribute__((noreturn))")) {
      return true;
    }
    CXPrintingPolicy policy = clang_getCursorPrintingPolicy(function);
    try {
      clang_PrintingPolicy_setProperty(policy, CXPrintingPolicy_TerseOutput, 1);
      return SPECIFIER.matcher(clang_getCursorPrettyPrinted(function, policy).getString()).find();
    } finally {
      clang_PrintingPolicy_dispose(policy);
    }
  }
}
