package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.DebugLog;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** The functions of a C++ file, each with its entry if tests can call it. */
@NullMarked
final class CppUnits {
  private static final CType.Function NO_ENTRY =
      new CType.Function(new CType.Void(), List.of(), false, true);

  private final List<FunctionInfo> functions = new ArrayList<>();

  /**
   * Plans the entries.
   *
   * @param definitions by the names of their entries
   * @param exceptions the types that the file throws
   */
  CppUnits(
      Map<String, AstNode> definitions,
      CppFile file,
      List<String> exceptions,
      OriginalText original) {
    for (Map.Entry<String, AstNode> each : definitions.entrySet()) {
      AstNode node = each.getValue();
      SourceSpan where = original.whereNamed(node);
      try (PointerScope _ = new PointerScope()) {
        functions.add(describe(each.getKey(), node, file, exceptions, where));
        file.classes().forget();
      }
    }
  }

  List<FunctionInfo> functions() {
    return List.copyOf(functions);
  }

  private static FunctionInfo describe(
      String name, AstNode node, CppFile file, List<String> exceptions, SourceSpan where) {
    CXCursor cursor = node.cursor();
    String qualified = CppNames.qualified(cursor);
    boolean friend = node.parent() != null && node.parent().kind() == CXCursor_FriendDecl;
    boolean helper = CppDeclarations.templated(node) || friend || !CppNames.isPublic(cursor);
    EntryPlan plan = new EntryPlan(file, cursor);
    Optional<CppEntry> entry = Optional.empty();
    String obstacle =
        "templates, private and protected methods, and friends that are defined in a class are"
            + " not units; test a caller";
    if (!helper) {
      try {
        entry = plan.plan(exceptions);
        obstacle = plan.obstacle();
      } catch (RuntimeException | StackOverflowError e) {
        DebugLog.failure("the calls of " + name + " cannot be planned", e);
        obstacle = "Farkas failed to plan its calls (a fault of Farkas, not of the source): " + e;
      }
    }
    return new FunctionInfo(
        name,
        name,
        entry.isPresent() ? plan.signature().type(name) : NO_ENTRY,
        entry.isPresent() ? plan.signature().parameters() : List.of(),
        helper || clang_getCursorLinkage(cursor) != CXLinkage_External,
        true,
        false,
        false,
        false,
        where,
        Optional.of(
            new CppFunction(
                qualified,
                CppNames.signature(cursor),
                CppDeclarations.symbol(node),
                helper,
                entry,
                obstacle)));
  }

  /**
   * Leaves out what the compiler has refused. Returns whether that changes anything.
   *
   * @param call the id of a call; empty for the whole entry
   */
  boolean dropEntry(String name, String call, String error) {
    for (int i = 0; i < functions.size(); i++) {
      FunctionInfo each = functions.get(i);
      CppFunction cpp = each.cpp().orElseThrow();
      if (cpp.entry().isPresent() && each.name().equals(name)) {
        boolean whole = call.isEmpty();
        CppFunction rest =
            whole
                ? cpp.refused("the call that Farkas generates does not compile: " + error)
                : cpp.with(cpp.entry().get().without(Integer.parseInt(call)));
        functions.set(
            i,
            new FunctionInfo(
                name,
                name,
                whole ? NO_ENTRY : each.type(),
                whole ? List.of() : each.parameters(),
                each.fileLocal(),
                true,
                false,
                false,
                false,
                each.where(),
                Optional.of(rest)));
        return !rest.equals(cpp);
      }
    }
    return false;
  }
}
