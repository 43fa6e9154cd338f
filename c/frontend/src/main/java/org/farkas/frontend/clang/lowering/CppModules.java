package org.farkas.frontend.clang.lowering;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.jspecify.annotations.NullMarked;

/** Recognises the files that declare or import a C++20 module. */
@NullMarked
public final class CppModules {

  /**
   * {@code module name;} alone may also declare a variable, so it does not count. A quoted name is
   * masked.
   */
  private static final Pattern DECLARATION =
      Pattern.compile("(?m)^(module;|(export module|(export )?import) +([\\w.:]+|<.*>| ) *;)");

  private CppModules() {}

  /** Reports such a file as unsupported. */
  public static void refuse(Path file) throws IOException {
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    String code = CLexer.masked(text);
    Matcher found = DECLARATION.matcher(code);
    if (found.find()) {
      throw ClangFlags.notForCpp(
          "%s:%d: C++ modules are not supported"
              .formatted(file, text.substring(0, found.end()).lines().count()),
          "move the functions to be tested to a file that uses headers");
    }
  }
}
