package org.farkas.frontend.clang.cpp.stubs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.LinkedSymbols;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.jspecify.annotations.NullMarked;

/**
 * What the stubs of a file are planned from.
 *
 * @param text the preprocessed file
 * @param usedFields the names of the data members that the file's functions mention
 * @param caught expressions that the file's handlers catch; empty if it has no handler
 */
@NullMarked
public record StubContext(
    PlainTypes types,
    CppClasses classes,
    String text,
    Set<String> usedFields,
    Optional<List<String>> caught,
    OutsideEffects seen,
    LinkedSymbols linked) {
  /** Whether a member, variable or parameter is declared with a value. */
  public boolean hasInitialiser(AstNode declaration) {
    if (declaration.start() >= declaration.end() || declaration.end() > text.length()) {
      return false;
    }
    String written = text.substring(declaration.start(), declaration.end());
    return Pattern.compile(
            "\\b%s\\s*(\\[[^]]*]\\s*)*[={]".formatted(Pattern.quote(declaration.spelling())))
        .matcher(written)
        .find();
  }
}
