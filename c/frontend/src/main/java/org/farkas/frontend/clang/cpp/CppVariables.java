package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXTLS_None;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorTLSKind;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isPODType;

import java.lang.foreign.Linker;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.plan.CppFile;
import org.farkas.frontend.clang.cpp.stubs.StubContext;
import org.farkas.frontend.clang.cpp.stubs.StubPlan;
import org.farkas.frontend.clang.cpp.stubs.StubValues;
import org.farkas.source.CType;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/** The variables of a C++ file that are inputs, and the definitions of those of other files. */
@NullMarked
final class CppVariables {
  /** The file's own objects may use it in their constructors. */
  private static final String FIRST = " __attribute__((init_priority(101)))";

  private final Map<String, VariableInfo> variables = new LinkedHashMap<>();
  private final Map<String, String> storage = new LinkedHashMap<>();
  private final Map<String, Set<String>> needs = new HashMap<>();

  CppVariables(CppFile file, OriginalText original) {
    file.declarations().variables().stream()
        .filter(each -> !CppDeclarations.templated(each))
        .filter(each -> clang_getCursorTLSKind(each.cursor()) == CXTLS_None)
        .forEach(each -> add(each, file, original));
  }

  List<VariableInfo> inputs() {
    return List.copyOf(variables.values());
  }

  /** By symbol, the definitions of the variables that the file only declares. */
  Map<String, String> storage() {
    return storage;
  }

  /** By symbol, the fakes that those definitions name. */
  Map<String, Set<String>> needs() {
    return needs;
  }

  /** Leaves out a definition that the compiler has refused. Returns whether there was one. */
  boolean drop(String symbol) {
    if (storage.remove(symbol) == null) {
      return false;
    }
    variables.remove(symbol);
    return true;
  }

  private void add(AstNode node, CppFile file, OriginalText original) {
    CXCursor cursor = node.cursor();
    CXType type = CppTypes.of(cursor);
    String name = CppNames.qualified(cursor);
    String symbol = CppDeclarations.symbol(node);
    boolean foreign =
        !Cursors.isDefined(cursor)
            && file.stubs().isMentioned(node)
            && Linker.nativeLinker().defaultLookup().find(node.spelling()).isEmpty();
    if (clang_getCursorLinkage(cursor) != CXLinkage_External
        && file.stubs().context().linked().isIncluded(node)) {
      return; // the tested file cannot change it
    }
    boolean settable = CppNames.isPublic(cursor) && !CTypeReader.constant(type);
    Optional<CType> plain = file.types().read(type);
    if (settable && (foreign || clang_isCursorDefinition(cursor) != 0)) {
      plain.ifPresent(each -> variables.put(symbol, input(name, node, each, original)));
    }
    if (!foreign
        || file.stubs().context().linked().defines(node)
        || clang_Type_getSizeOf(type) <= 0
        || storage.containsKey(symbol)) {
      return;
    }
    if (settable && plain.isPresent()) {
      storage.put(symbol, "__typeof__(%1$s) %1$s = {};\n".formatted(name));
    } else if (file.stubs().context().hasInitialiser(node)) {
      storage.put(symbol, "decltype(%1$s) %1$s;\n".formatted(name));
    } else if (plain.isPresent() || CTypeReader.constant(type)) {
      // Under this name the variable is not constant, so no compiler takes its value for the real
      // one.
      String alias = file.stubs().fresh("farkas_" + CppNames.identifier(name));
      String declarator =
          "%s%s __asm__(\"%s\")"
              .formatted(CppTypes.declarable(clang_getUnqualifiedType(type)), alias, symbol);
      plain.ifPresent(each -> variables.put(symbol, input(alias, node, each, original)));
      define(node, declarator, Optional.empty(), file.stubs());
    } else {
      CXCursor scope = clang_getCursorSemanticParent(cursor);
      define(
          node,
          "decltype(%1$s) %1$s".formatted(name),
          Optional.of(scope).filter(it -> CppNames.isClass(it.kind())).map(CppTypes::of),
          file.stubs());
    }
  }

  /** Adds a definition with zeros, or with an object that is built from zeros. */
  private void define(AstNode node, String declarator, Optional<CXType> scope, StubPlan plan) {
    CXType type = node.canonicalType();
    StubContext file = plan.context();
    StubValues zeros = new StubValues(plan, scope, Optional.empty());
    boolean object =
        CppTypes.isReference(type)
            || ((type.kind() == CXType_Pointer || CppTypes.isOwner(type))
                && file.types().read(type).isEmpty()
                && file.seen().names(node.spelling())
                && !file.seen().testsForNull(type));
    Optional<String> initialiser;
    if (object) {
      initialiser = zeros.nonNull(type, "").map(" = "::concat);
    } else if (type.kind() != CXType_Record || clang_isPODType(type) != 0) {
      initialiser = Optional.of(" = {}");
    } else if (file.classes().isUsers(type)) {
      initialiser =
          zeros
              .objects()
              .direct(type, "")
              .map(it -> FIRST + "{" + String.join(", ", it.arguments()) + "}");
    } else {
      initialiser = Optional.of(FIRST + "{}");
    }
    String symbol = CppDeclarations.symbol(node);
    initialiser.ifPresent(each -> storage.put(symbol, declarator + each + ";\n"));
    needs.put(symbol, zeros.needs());
  }

  private static VariableInfo input(String name, AstNode node, CType type, OriginalText original) {
    CXCursor cursor = node.cursor();
    return new VariableInfo(
        name,
        CppDeclarations.symbol(node),
        type,
        false,
        true,
        false,
        clang_getCursorLinkage(cursor) != CXLinkage_External,
        clang_isCursorDefinition(cursor) != 0,
        false,
        false,
        Optional.empty(),
        original.whereNamed(node));
  }
}
