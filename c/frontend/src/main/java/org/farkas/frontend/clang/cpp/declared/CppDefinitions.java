package org.farkas.frontend.clang.cpp.declared;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.model.Decision;
import org.jspecify.annotations.NullMarked;

/** Lists the functions of a C++ text without planning any test. */
@NullMarked
public final class CppDefinitions {
  private static final Pattern DIGIT_SEPARATOR =
      Pattern.compile("'(?<=\\b\\d[\\w.']{0,80}')(?=\\w)");

  private CppDefinitions() {}

  /** Those with a body in the user's text, in its order. */
  public static List<AstNode> of(TranslationUnit unit) {
    return new CppDeclarations(unit).definitions();
  }

  public static String qualifiedName(AstNode function) {
    return CppNames.qualified(function.cursor());
  }

  public static DecisionFinder finder(
      OriginalText original, String text, Set<Decision.Kind> marks) {
    // The apostrophes in 1'000'000 would look like the start of a character.
    return DecisionFinder.ofCpp(original, DIGIT_SEPARATOR.matcher(text).replaceAll("0"), marks);
  }
}
