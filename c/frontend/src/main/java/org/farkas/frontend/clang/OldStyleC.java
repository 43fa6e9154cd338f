package org.farkas.frontend.clang;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.farkas.base.Diagnostic;
import org.jspecify.annotations.NullMarked;

/** C that gcc 13 and older compile with warnings, and that clang refuses by default. */
@NullMarked
final class OldStyleC {
  /** They make clang accept it; gcc takes them, too. */
  static final List<String> FLAGS =
      List.of(
          "-Wno-implicit-int",
          "-Wno-implicit-function-declaration",
          "-Wno-int-conversion",
          "-Wno-incompatible-pointer-types",
          "-Wno-return-mismatch");

  private static final Pattern ERROR =
      Pattern.compile(
          "\\[-W(implicit-int|implicit-function-declaration|int-conversion|return-mismatch"
              + "|incompatible-function-pointer-types)]|conflicting types for");

  private static final Pattern CONFLICT = Pattern.compile("conflicting types for '(\\w+)'");

  private OldStyleC() {}

  /** Whether some of clang's errors may be due to old-style C. */
  static boolean mayExplain(Diagnostic errors) {
    return errors.code().equals("compile-error") && ERROR.matcher(errors.message()).find();
  }

  /**
   * Declarations for the functions whose types conflict. A {@code void} function may be called
   * before it is declared: gcc warns, but clang has no flag to allow it. Other conflicts remain
   * errors with these declarations.
   */
  static List<String> declarations(Diagnostic errors) {
    return CONFLICT
        .matcher(errors.message())
        .results()
        .map(found -> "void " + found.group(1) + "();")
        .toList();
  }

  /** Tells the user, and names the first place: it may also be a missing header or macro. */
  static String note(Path file, Diagnostic errors) {
    String first = errors.message().replaceFirst("(?s)(;| \\[-W|\n).*", "");
    return "%s is read as old-style C (%s: %s)".formatted(file, errors.where(), first);
  }
}
