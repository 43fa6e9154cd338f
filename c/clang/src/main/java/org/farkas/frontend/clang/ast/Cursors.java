package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXPrintingPolicy_TerseOutput;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getVarDeclInitializer;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isNull;
import static org.bytedeco.llvm.global.clang.clang_Location_isInSystemHeader;
import static org.bytedeco.llvm.global.clang.clang_PrintingPolicy_dispose;
import static org.bytedeco.llvm.global.clang.clang_PrintingPolicy_setProperty;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getCursorLocation;
import static org.bytedeco.llvm.global.clang.clang_getCursorPrettyPrinted;
import static org.bytedeco.llvm.global.clang.clang_getCursorPrintingPolicy;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorSpelling;
import static org.bytedeco.llvm.global.clang.clang_getEnumDeclIntegerType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;

import java.util.List;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXPrintingPolicy;
import org.bytedeco.llvm.clang.CXType;
import org.jspecify.annotations.NullMarked;

/** Queries on libclang's cursors and types that take several of its calls. */
@NullMarked
public final class Cursors {
  private Cursors() {}

  public static String name(CXCursor cursor) {
    return clang_getCursorSpelling(cursor).getString();
  }

  /** Whether it is the kind of a function or a method; that of a template is not. */
  public static boolean isFunction(int kind) {
    return kind == CXCursor_FunctionDecl
        || kind == CXCursor_CXXMethod
        || kind == CXCursor_Constructor
        || kind == CXCursor_Destructor
        || kind == CXCursor_ConversionFunction;
  }

  public static boolean inSystemHeader(CXCursor declaration) {
    return clang_Location_isInSystemHeader(clang_getCursorLocation(declaration)) != 0;
  }

  public static boolean inSystemHeader(CXType type) {
    return inSystemHeader(clang_getTypeDeclaration(type));
  }

  /** Whether the file or one of its headers has the definition. */
  public static boolean isDefined(CXCursor declaration) {
    return clang_Cursor_isNull(clang_getCursorDefinition(declaration)) == 0;
  }

  public static boolean hasInitialiser(CXCursor variable) {
    return clang_Cursor_isNull(clang_Cursor_getVarDeclInitializer(variable)) == 0;
  }

  /** A declaration and those around it, from the inside out. */
  public static List<CXCursor> scopes(CXCursor declaration) {
    return Stream.iterate(
            declaration,
            each -> clang_isDeclaration(each.kind()) != 0,
            each -> clang_getCursorSemanticParent(each))
        .toList();
  }

  /** The canonical type; for an enumeration, that of its values. */
  public static CXType underlying(CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    return canonical.kind() == CXType_Enum
        ? clang_getCanonicalType(clang_getEnumDeclIntegerType(clang_getTypeDeclaration(canonical)))
        : canonical;
  }

  /** A function as clang prints it, without its body. */
  public static String head(CXCursor function) {
    CXPrintingPolicy policy = clang_getCursorPrintingPolicy(function);
    try {
      clang_PrintingPolicy_setProperty(policy, CXPrintingPolicy_TerseOutput, 1);
      return clang_getCursorPrettyPrinted(function, policy).getString();
    } finally {
      clang_PrintingPolicy_dispose(policy);
    }
  }
}
