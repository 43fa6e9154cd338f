package org.farkas.frontend.clang.outline;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.text.UserLines;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** The macros that the user's headers define or remove. */
@NullMarked
public final class MacroList {
  private static final Pattern DIRECTIVE =
      Pattern.compile("(?s)#(define|undef) ([^\\s(]+)(?:\\(([^)]*)\\))?(.*)");

  private MacroList() {}

  /** Without include guards. A macro includes the flags that define a name in its text. */
  public static List<Declaration> of(UserLines lines, List<String> flags) {
    List<Declaration> all = new ArrayList<>();
    lines
        .inclusions()
        .forEach(
            (file, readings) -> {
              if (FileKind.SOURCE.has(file)) {
                return;
              }
              String guard = guard(ProjectFiles.text(file, StandardCharsets.ISO_8859_1));
              readings.forEach(
                  reading ->
                      reading.forEach(
                          (line, text) -> {
                            Matcher found = DIRECTIVE.matcher(text);
                            if (found.matches()
                                && !(found.group(2).equals(guard) && found.group(4).isBlank())) {
                              boolean removes = found.group(1).equals("undef");
                              all.add(
                                  new Declaration(
                                      removes ? "#undef" : Declaration.MACRO,
                                      found.group(2),
                                      "",
                                      "",
                                      meaning(found, flags),
                                      removes,
                                      file,
                                      line));
                            }
                          }));
            });
    return all;
  }

  private static String guard(String text) {
    return CLexer.directives(text).stream()
        .findFirst()
        .orElse("")
        .replaceAll("#\\s*ifndef|#\\s*if\\s*!\\s*defined|[\\s()]", "");
  }

  private static String meaning(MatchResult macro, List<String> flags) {
    List<String> parameters =
        macro.group(3) == null ? List.of() : List.of(macro.group(3).split(",", -1));
    List<String> words = new ArrayList<>(List.of(String.valueOf(parameters.size())));
    for (String word :
        CLexer.words(macro.group(4).replaceFirst("^\\s*\\((\\d\\w*)\\)\\s*$", "$1"))) {
      words.add(
          parameters.contains(word)
              ? "$" + parameters.indexOf(word)
              : word.matches("0[xX]\\p{XDigit}{1,3}") ? Integer.decode(word).toString() : word);
      flags.stream().filter(it -> (it + "=").startsWith("-D" + word + "=")).forEach(words::add);
    }
    return words.toString();
  }
}
