package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CppArgument;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises the assignments of a set-up whose values no code of the file can read. Entries make
 * them, and tests leave them out. It goes by the words of the text, so that templates and lambdas
 * count too.
 */
@NullMarked
public final class IdleAssignments {
  private static final Pattern WORD = Pattern.compile("\\w+");

  private final PlainTypes types;
  private final CppClasses classes;
  private final Set<String> words = new HashSet<>();

  public IdleAssignments(
      CppDeclarations declarations, String text, PlainTypes types, CppClasses classes) {
    this.types = types;
    this.classes = classes;
    Stream<AstNode> initialisers =
        declarations.initialised().stream().flatMap(each -> each.children().stream());
    Stream.concat(declarations.definitions().stream(), initialisers)
        .filter(each -> each.start() < each.end() && each.end() <= text.length())
        .flatMap(each -> WORD.matcher(text).region(each.start(), each.end()).results())
        .forEach(word -> words.add(word.group()));
  }

  /** Whether the assignment of this value to a field is one. */
  public boolean has(CXType owner, AstNode field, CppArgument value) {
    // The members of a class that is not abstract may be copied or compared all at once.
    return switch (value) {
      case CppArgument.Value _ -> CppClasses.isAbstract(owner) && !words.contains(field.spelling());
      case CppArgument.Instance object ->
          isOpaque(field.canonicalType())
              && object.recipes().stream().allMatch(IdleAssignments::onlyPassesValues);
      default -> false;
    };
  }

  /** Whether a class has only numbers that no code names, and only stubs build it. */
  private boolean isOpaque(CXType type) {
    if (!classes.isUsers(type) || classes.hierarchy(type).size() > 1) {
      return false;
    }
    List<AstNode> constructors = classes.own(type, CXCursor_Constructor);
    return !constructors.isEmpty()
        && constructors.stream().allMatch(IdleAssignments::hasNoBody)
        && classes.own(type, CXCursor_Destructor).stream()
            .allMatch(each -> hasNoBody(each) || clang_CXXMethod_isDefaulted(each.cursor()) != 0)
        && classes.own(type, CXCursor_CXXMethod).stream().allMatch(IdleAssignments::hasNoBody)
        && classes.own(type, CXCursor_FieldDecl).stream()
            .allMatch(
                each -> types.number(each.type()).isPresent() && !words.contains(each.spelling()));
  }

  private static boolean hasNoBody(AstNode function) {
    return function.definition().isEmpty();
  }

  private static boolean onlyPassesValues(CppArgument.Recipe recipe) {
    return recipe.preparation().isEmpty()
        && recipe.construction().choices().stream()
            .flatMap(call -> call.arguments().stream())
            .allMatch(CppArgument.Value.class::isInstance);
  }
}
