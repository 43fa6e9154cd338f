package org.farkas.frontend.clang.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.SourceSpan;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.CLexer.Token;
import org.farkas.source.BuildDependence.Construct;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the lines of the user's preprocessed text whose meaning depends on the compiler or on its
 * optimiser. System headers do not count: their code means the same with every compiler.
 */
@NullMarked
public final class CompilerSpecifics {
  /** The options of {@code optimize} and {@code target} that change results. */
  static final String MEANINGFUL_OPTION =
      "\\b_*(optimize|target|target_clones)_*\\b[^;{]*?"
          + "(fast|math|fp-|float|precision|zeros|cx-|[wt]rapv|strict-|null-pointer|enums|pack"
          + "|fma|avx512|arch=)";

  /** The pragmas that change the layout of later structures. */
  static final String LAYOUT_PRAGMA = "(scalar_storage_order|bitfields)\\b";

  private static final Pattern OPTION = Pattern.compile(MEANINGFUL_OPTION);
  private static final Pattern LAYOUT = Pattern.compile("# pragma " + LAYOUT_PRAGMA + ".*");

  /** What {@code __DATE__} and {@code __TIMESTAMP__} expand to. */
  private static final Pattern DATE =
      Pattern.compile(
          "\"[A-Z][a-z]{2} ([A-Z][a-z]{2} )?[ \\d]\\d (\\d\\d:\\d\\d:\\d\\d )?\\d{4}\"");

  /** What {@code __TIME__} expands to. */
  private static final Pattern TIME = Pattern.compile("\"\\d\\d:\\d\\d:\\d\\d\"");

  /** A text without any of these needs no tokens. */
  private static final Pattern MAY_MATTER =
      Pattern.compile(
          "__attribute|\\[\\[|pragma|constant_p|object_size|_Generic|compatible_p|__func|FUNCTION|"
              + DATE.pattern()
              + "|"
              + TIME.pattern());

  private static final Pattern FUNCTION_NAME = Pattern.compile("__(func|(PRETTY_)?FUNCTION)__");

  /** These read a text, and do not just print it. */
  private static final Pattern TEXT_READER =
      Pattern.compile("sizeof|(__builtin_)?(str(?!uct)|mem(cmp|chr))\\w*");

  private final Predicate<String> isIgnoredAttribute;
  private final boolean otherTypedefs;
  private final Map<SourceSpan, Construct> found = new LinkedHashMap<>();

  /** The pragma that governs the functions from here on, and those that it has replaced. */
  private Optional<Construct> options = Optional.empty();

  private final Deque<Optional<Construct>> pushedOptions = new ArrayDeque<>();
  private Optional<Construct> layout = Optional.empty();

  /** The depth of braces, and whether they belong to {@code main}, which tests rename. */
  private int depth;

  private boolean inMain;

  private CompilerSpecifics(Predicate<String> isIgnoredAttribute, boolean otherTypedefs) {
    this.isIgnoredAttribute = isIgnoredAttribute;
    this.otherTypedefs = otherTypedefs;
  }

  /**
   * By line, the first construct that governs it.
   *
   * @param isIgnoredAttribute whether only the build's compiler honours the attribute of a name
   * @param otherTypedefs whether names such as {@code uint32_t} may stand for other types there
   */
  public static Map<SourceSpan, Construct> in(
      String text, Predicate<String> isIgnoredAttribute, boolean otherTypedefs) {
    CompilerSpecifics all = new CompilerSpecifics(isIgnoredAttribute, otherTypedefs);
    if (!MAY_MATTER.matcher(text).find()) {
      return all.found;
    }
    boolean tracksMain = text.contains("main") && FUNCTION_NAME.matcher(text).find();
    Matcher marker = LineMarkers.PATTERN.matcher(text);
    for (boolean more = marker.find(); more; ) {
      SourceSpan start = new SourceSpan(LineMarkers.fileName(marker), LineMarkers.line(marker), 0);
      boolean ofUser = !LineMarkers.isSystem(marker) && !start.file().startsWith("<");
      int from = Math.min(marker.end() + 1, text.length());
      more = marker.find();
      String lines = ofUser ? text.substring(from, more ? marker.start() : text.length()) : "";
      if (tracksMain
          || all.options.isPresent()
          || all.layout.isPresent()
          || MAY_MATTER.matcher(lines).find()) {
        all.scan(lines, start);
      }
    }
    return all.found;
  }

  private void scan(String lines, SourceSpan start) {
    List<Token> tokens = CLexer.tokens(lines);
    int line = start.line();
    int counted = 0;
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      for (; counted < token.start(); counted++) {
        line += lines.charAt(counted) == '\n' ? 1 : 0;
      }
      SourceSpan place = new SourceSpan(start.file(), line, 0);
      if (token.directive() == i && textAt(tokens, i + 1).equals("pragma")) {
        pragma(directive(tokens, i), place);
      } else if (token.directive() < 0) {
        trackMain(tokens, i);
        construct(tokens, i)
            .map(text -> new Construct(text, place))
            .or(() -> options)
            .or(() -> layout)
            .ifPresent(construct -> found.putIfAbsent(place, construct));
      }
    }
  }

  private static String directive(List<Token> tokens, int hash) {
    return tokens.subList(hash, tokens.size()).stream()
        .takeWhile(each -> each.directive() == hash)
        .map(Token::text)
        .collect(Collectors.joining(" "));
  }

  private void pragma(String words, SourceSpan place) {
    String shown = words.replaceFirst("# ", "#").replaceAll(" ?([-(),]) ?", "$1");
    Construct construct = new Construct("`" + shown + "`", place);
    if (words.equals("# pragma GCC push_options")) {
      pushedOptions.push(options);
    } else if (words.equals("# pragma GCC pop_options") && !pushedOptions.isEmpty()) {
      options = pushedOptions.pop();
    } else if (words.equals("# pragma GCC reset_options")) {
      options = Optional.empty();
    } else if (words.startsWith("# pragma GCC") && OPTION.matcher(words).find()) {
      options = Optional.of(construct);
    } else if (LAYOUT.matcher(words).matches()) {
      layout = Optional.of(construct).filter(_ -> !words.endsWith("default"));
    } else if (words.equals("# pragma GCC ivdep")) {
      found.putIfAbsent(place, construct);
    }
  }

  private void trackMain(List<Token> tokens, int at) {
    switch (textAt(tokens, at)) {
      case "main" -> inMain |= depth == 0;
      case "{" -> depth++;
      case "}" -> inMain &= --depth > 0;
      case ";" -> inMain &= depth > 0;
      default -> {}
    }
  }

  /** How a message names the construct that starts at a token. */
  private Optional<String> construct(List<Token> tokens, int at) {
    String word = textAt(tokens, at);
    if (word.startsWith("\"")) {
      boolean varies =
          DATE.matcher(word).matches() || (TIME.matcher(word).matches() && isInspected(tokens, at));
      return Optional.of("the date of the build").filter(_ -> varies);
    }
    boolean matters =
        switch (word) {
          case "__builtin_constant_p" ->
              tokens.subList(at + 1, closing(tokens, at + 1)).stream()
                  .anyMatch(each -> Character.isJavaIdentifierStart(each.text().charAt(0)));
          case "__builtin_object_size", "__builtin_dynamic_object_size" -> true;
          case "_Generic", "__builtin_types_compatible_p" -> otherTypedefs;
          default ->
              word.startsWith("__")
                  && FUNCTION_NAME.matcher(word).matches()
                  && (inMain || word.contains("PRETTY"))
                  && isInspected(tokens, at);
        };
    if (matters) {
      return Optional.of("`" + word + "`");
    }
    boolean opensAttributes =
        word.startsWith("__attribute") || (word.equals("[") && textAt(tokens, at + 1).equals("["));
    return opensAttributes ? attribute(tokens, at) : Optional.empty();
  }

  /**
   * Whether a text, such as a function's name, is more than an argument that some function prints
   * or stores.
   */
  private static boolean isInspected(List<Token> tokens, int at) {
    if (textAt(tokens, at + 1).equals("[") || textAt(tokens, at - 1).matches("[*=]|sizeof")) {
      return true;
    }
    int nesting = 0;
    for (int i = at - 1; i > 0 && !textAt(tokens, i).matches("[;{}]"); i--) {
      nesting += textAt(tokens, i).equals(")") ? 1 : textAt(tokens, i).equals("(") ? -1 : 0;
      if (nesting < 0) {
        return TEXT_READER.matcher(textAt(tokens, i - 1)).matches();
      }
    }
    return false;
  }

  private Optional<String> attribute(List<Token> tokens, int start) {
    boolean standard = textAt(tokens, start).equals("[");
    int open = standard ? start + 1 : start + 2;
    int end = closing(tokens, open);
    boolean ofGcc = !standard;
    for (int at = open + 1; at < end; at++) {
      String name = textAt(tokens, at).replaceAll("^__|__$", "");
      if (textAt(tokens, at + 1).equals(":")) {
        ofGcc |= name.equals("gnu");
      } else if (ofGcc && name.matches("[A-Za-z]\\w*")) {
        int last = textAt(tokens, at + 1).equals("(") ? closing(tokens, at + 1) : at;
        String text =
            tokens.subList(at, Math.min(last + 1, end)).stream()
                .map(Token::text)
                .collect(Collectors.joining());
        boolean setsOptions = name.equals("optimize") || name.startsWith("target");
        if (setsOptions ? OPTION.matcher(text).find() : isIgnoredAttribute.test(name)) {
          return Optional.of("the attribute `" + text + "`");
        }
        at = last;
      }
    }
    return Optional.empty();
  }

  /** The index of the bracket that closes the one at an index; at most the number of tokens. */
  private static int closing(List<Token> tokens, int open) {
    int nesting = 0;
    for (int at = open; at < tokens.size(); at++) {
      String text = textAt(tokens, at);
      nesting += "([".contains(text) ? 1 : ")]".contains(text) ? -1 : 0;
      if (nesting <= 0) {
        return at;
      }
    }
    return tokens.size();
  }

  private static String textAt(List<Token> tokens, int at) {
    return at >= 0 && at < tokens.size() ? tokens.get(at).text() : "";
  }
}
