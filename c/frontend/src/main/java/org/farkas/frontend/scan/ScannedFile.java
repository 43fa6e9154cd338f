package org.farkas.frontend.scan;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DebugLog;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.Include;
import org.farkas.source.SourceWords;
import org.jspecify.annotations.NullMarked;

/**
 * What the text of a C++ file shows without a compiler. Conditions are ignored.
 *
 * @param members the names that follow a dot, an arrow or {@code ::}
 * @param called the other names that precede a parenthesis
 * @param valueClasses the simple names of the classes that look like values
 */
@NullMarked
public record ScannedFile(
    List<String> includes,
    Set<String> words,
    Set<String> members,
    Set<String> called,
    Set<String> macros,
    boolean usesStd,
    List<String> valueClasses) {
  private static final Pattern WORD = Pattern.compile("(\\.|->|::)?\\b([A-Za-z_]\\w*+)(\\s*+\\()?");
  private static final Pattern USING_STD =
      Pattern.compile("using\\s+(namespace\\s+std\\b|std::abs)");
  private static final Pattern CLASS =
      Pattern.compile(
          "(?<!enum"
              + " )\\b(?:class|struct)\\s+(?:[A-Z_0-9]+\\s+)?(?!final\\b)(\\w+)\\s*(?:final\\s*)?(:[^;{()]*)?\\{");
  private static final Pattern NO_DATA =
      Pattern.compile("\\(|\\b(using|typedef|friend|static|enum|class|struct|operator)\\b|^\\s*$");

  /** A data member that makes an object more than its value. */
  private static final Pattern IDENTITY =
      Pattern.compile("&|\\b\\w*(mutex|thread|fstream)\\b|\\b(FILE|volatile)\\b");

  /** A pointer through which an object can change another one, other than a buffer of numbers. */
  private static final Pattern LINK =
      Pattern.compile(
          "^(?!.*\\b(const|char|int|short|long|unsigned|float|double|u?int\\d+_t)\\b[^*]*\\*).*\\*");

  /** A file that cannot be read is empty. */
  public static ScannedFile of(Path file) {
    String text = "";
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      DebugLog.failure("scanning " + file, e);
    }
    String code = CLexer.masked(text);
    Set<String> words = new HashSet<>();
    Set<String> members = new HashSet<>();
    Set<String> called = new HashSet<>();
    for (Matcher word = WORD.matcher(code); word.find(); ) {
      words.add(word.group(2));
      if (word.group(1) != null) {
        members.add(word.group(2));
      } else if (word.group(3) != null) {
        called.add(word.group(2));
      }
    }
    return new ScannedFile(
        Include.namesIn(text),
        words,
        members,
        called,
        SourceWords.of(List.of(code), List.of()).macros(),
        USING_STD.matcher(code).find(),
        CLASS
            .matcher(code)
            .results()
            .filter(it -> isValue(it.group(1), it.group(2) != null, body(code, it.end())))
            .map(it -> it.group(1))
            .toList());
  }

  /** The members of a class, with a semicolon in place of all that stands in braces. */
  private static String body(String code, int start) {
    StringBuilder out = new StringBuilder();
    for (int at = start, depth = 0; at < code.length() && depth >= 0; at++) {
      char next = code.charAt(at);
      depth += next == '{' ? 1 : next == '}' ? -1 : 0;
      if (depth == 0) {
        out.append(next == '}' ? ';' : next);
      }
    }
    return out.toString();
  }

  /** A value has data and no virtual methods, is no singleton, and can be copied or moved. */
  private static boolean isValue(String name, boolean derived, String body) {
    List<String> members =
        List.of(
            body.replaceAll("\\b(public|protected|private)\\s*:", "")
                .replaceAll("\\s+", " ")
                .split(";", -1));
    List<String> data =
        members.stream()
            .map(it -> it.replaceFirst("=.*", ""))
            .filter(NO_DATA.asPredicate().negate())
            .toList();
    Predicate<String> has =
        form -> members.stream().anyMatch(Pattern.compile(form.replace("@", name)).asPredicate());
    String open = body.replaceAll("(?s)\\b(private|protected)\\s*:.*?(?=\\bpublic\\s*:|$)", "");
    boolean copiesItself =
        Pattern.compile("%1$s\\s*\\(\\s*(const %1$s|%1$s const|%1$s)\\s*&".formatted(name))
            .matcher(open)
            .find();
    return (derived || !data.isEmpty())
        && data.stream().noneMatch(IDENTITY.asPredicate())
        && (copiesItself || data.stream().noneMatch(LINK.asPredicate()))
        && !has.test("^[^~]*\\b(virtual|override)\\b[^~]*$|static @ ?[&*] ?\\w+ ?\\( ?\\)")
        && (!has.test("@ ?\\((const @|@ const) ?&.*delete") || has.test("@ ?\\(@ ?&&(?!.*delete)"));
  }
}
