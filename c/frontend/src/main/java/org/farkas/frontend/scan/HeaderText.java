package org.farkas.frontend.scan;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.Include;
import org.jspecify.annotations.NullMarked;

/** What the text of a file shows without a compiler, whose flags for it are unknown. */
@NullMarked
public record HeaderText(String text) {

  private static final Pattern DIRECTIVE = Pattern.compile("(?m)^[ \\t]*+#.*");

  /** Parentheses that are no parameter lists, though a brace may follow them. */
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "\\b(?:__attribute__|__declspec|alignas|_Alignas)\\s*+\\([^(){};]*+"
              + "(?:\\((?:[^(){};]++|\\([^(){};]*+\\))*+\\)[^(){};]*+)*+\\)"
              + "|\\b(?:struct|union|enum|class|namespace)\\s++[A-Z_0-9]++\\s*+\\([^(){};]*+\\)"
              + "|=\\s*+\\([^(){};]*+\\)(?=\\s*+\\{)");

  /** The end of a parameter list, any qualifiers or initialisers, and the start of a body. */
  private static final Pattern BODY =
      Pattern.compile(
          "\\)\\s*+(?:(?:const|noexcept|override|final|mutable|requires|try|->|&|:)[^(){};]*+)?\\{");

  private static final Pattern CPP =
      Pattern.compile("\\b(template\\s*+<|(namespace|class)\\s++\\w++\\s*+[{:]|std::)");

  private static final Pattern FOR_BOTH =
      Pattern.compile("(?m)(ifn?def|defined)[ \\t(]*+__cplusplus[ \\t\\r)]*+$");

  /** A file that cannot be read is empty. */
  public static HeaderText of(Path file) {
    return new HeaderText(ProjectFiles.text(file, StandardCharsets.ISO_8859_1));
  }

  /** The names in its {@code #include} lines, whatever conditions stand around them. */
  public List<String> includes() {
    return Include.namesIn(text).stream()
        .map(name -> name.replaceFirst("^(\\.\\.?/)+", ""))
        .toList();
  }

  public boolean hasFunctionBody() {
    return BODY.matcher(code()).find();
  }

  /** Whether it has words of C++, and does not adapt itself to C. */
  public boolean needsCpp() {
    return CPP.matcher(code()).find() && !FOR_BOTH.matcher(text).find();
  }

  /** About how many functions it defines: bodies of statements and lambdas are not counted. */
  public int functionCount() {
    String code = code();
    Matcher body = BODY.matcher(code);
    int count = 0;
    for (int at = 0; body.find(at); count++) {
      at = body.end();
      for (int depth = 1; depth > 0 && at < code.length(); at++) {
        depth += code.charAt(at) == '{' ? 1 : 0;
        depth -= code.charAt(at) == '}' ? 1 : 0;
      }
    }
    return count;
  }

  private String code() {
    String code = CLexer.masked(text);
    for (Pattern each : List.of(DIRECTIVE, ATTRIBUTE)) {
      code = each.matcher(code).replaceAll(" ");
    }
    return code;
  }
}
