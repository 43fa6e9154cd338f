package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXTemplateArgumentKind_Type;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getTemplateArgumentKind;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isNull;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;
import static org.bytedeco.llvm.global.clang.clang_hashCursor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the functions without a body that the user's text does not declare as ordinary functions:
 * specialisations of templates, and what it uses of third-party libraries in system headers.
 */
@NullMarked
public final class MissingFunctions {
  /** The standard library, the compiler's functions, and what glibc links statically. */
  private static final Pattern STANDARD =
      Pattern.compile(
          "(std|testing)::.*|_[_A-Z].*|operator.*|atexit|at_quick_exit|pthread_atfork|alloca");

  /** Of the inline functions of libraries, which may call functions without a body. */
  private static final int MOST_NODES = 20_000;

  private final Set<Integer> seen = new HashSet<>();
  private final Deque<AstNode> used = new ArrayDeque<>();

  /** Adds the function that a call or name refers to, if a library declares it. */
  public void look(AstNode reference) {
    CXCursor target = reference.referenced();
    AstNode function = new AstNode(reference.unit(), target, null, -1);
    if (Cursors.isFunction(function.kind())
        && seen.add(clang_hashCursor(target))
        && isOfLibrary(function)) {
      used.add(function);
    }
  }

  /** Whether only a system header of a third party declares it. */
  static boolean isOfLibrary(AstNode function) {
    CXCursor cursor = function.cursor();
    return Cursors.inSystemHeader(cursor)
        && !STANDARD.matcher(CppNames.qualified(cursor)).matches()
        && !CppDeclarations.templated(function);
  }

  /** The functions that the file needs of libraries, with the virtual methods of their classes. */
  List<AstNode> ofLibraries(CppClasses classes) {
    Map<String, AstNode> missing = new LinkedHashMap<>();
    int nodes = 0;
    while (!used.isEmpty()) {
      AstNode function = used.remove();
      CXCursor definition = clang_getCursorDefinition(function.cursor());
      Deque<AstNode> body = new ArrayDeque<>();
      if (clang_Cursor_isNull(definition) == 0) {
        body.add(new AstNode(function.unit(), definition, null, -1));
      } else if (CppDeclarations.lacksBody(function) && !CppDeclarations.isPure(function)) {
        missing.putIfAbsent(clang_getCursorUSR(function.cursor()).getString(), function);
      }
      for (; !body.isEmpty() && nodes < MOST_NODES; nodes++) {
        AstNode next = body.remove();
        body.addAll(next.children());
        look(next);
      }
      StubShape.of("", function).receiver().stream()
          .flatMap(owner -> classes.hierarchy(owner).stream())
          .flatMap(each -> calledImplicitly(each, classes))
          .forEach(this::look);
    }
    return List.copyOf(missing.values());
  }

  private static Stream<AstNode> calledImplicitly(CXType type, CppClasses classes) {
    return Stream.concat(
        classes.own(type, CXCursor_Destructor).stream(),
        classes.own(type, CXCursor_CXXMethod).stream()
            .filter(each -> clang_CXXMethod_isVirtual(each.cursor()) != 0));
  }

  /** The explicit specialisations of function templates that other files define. */
  static List<AstNode> specialisations(TranslationUnit unit) {
    Map<String, AstNode> found = new LinkedHashMap<>();
    unit.topLevel().forEach(each -> addSpecialisations(each, found));
    return List.copyOf(found.values());
  }

  private static void addSpecialisations(AstNode node, Map<String, AstNode> found) {
    CXCursor cursor = node.cursor();
    if (node.kind() == CXCursor_Namespace && node.usersText()) {
      node.children().forEach(each -> addSpecialisations(each, found));
    } else if (Cursors.isFunction(node.kind())
        && clang_Cursor_getNumTemplateArguments(cursor) > 0
        && node.usersText()
        && CppDeclarations.lacksBody(node)
        && !CppDeclarations.isPure(node)
        && !CppNames.of(CppTypes.owner(cursor)).contains("<")
        && IntStream.range(0, clang_Cursor_getNumTemplateArguments(cursor))
            .allMatch(
                i ->
                    clang_Cursor_getTemplateArgumentKind(cursor, i)
                        == CXTemplateArgumentKind_Type)) {
      found.putIfAbsent(clang_getCursorUSR(cursor).getString(), node);
    }
  }
}
