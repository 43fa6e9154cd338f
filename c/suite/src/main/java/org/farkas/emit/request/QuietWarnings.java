package org.farkas.emit.request;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.farkas.emit.syntax.CodeText;

/**
 * What compilers say about the source under test when it is included: names of warnings, without
 * {@code -W}. The emitted file keeps these quiet for that source, and no others; and for itself
 * what makes no test wrong: what the source's attributes make them say of calls, such as NULL for a
 * parameter that must not be, and of style.
 *
 * @param gcc those that gcc gives
 * @param clang those that clang gives
 * @param harmless those of the emitted file itself
 */
public record QuietWarnings(
    SortedSet<String> gcc, SortedSet<String> clang, SortedSet<String> harmless) {
  /** For a source that compiles in silence. */
  public static final QuietWarnings NONE =
      new QuietWarnings(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

  /** All compilers know these names. */
  private static final Set<String> HARMLESS =
      Set.of(
          "nonnull",
          "deprecated-declarations",
          "format",
          "format-extra-args",
          "format-nonliteral",
          "format-security",
          "format-zero-length",
          "missing-braces",
          "missing-field-initializers",
          "unused-function");

  /** What gcc alone says, such as that the length of an array parameter is negative in a call. */
  private static final Set<String> HARMLESS_TO_GCC =
      Set.of(
          "alloc-size-larger-than",
          "attribute-warning",
          "restrict",
          "stringop-overflow",
          "stringop-overread");

  /** What clang alone says. */
  private static final Set<String> HARMLESS_TO_CLANG = Set.of("sentinel", "user-defined-warnings");

  /** Whether these occur depends on what a suite uses, so only its trial can tell. */
  private static final Set<String> OF_UNUSED = Set.of("unused-function", "unused-variable");

  /** Where clang gives one of these, gcc nearly always does. */
  private static final Set<String> SHARED =
      Set.of("unused-parameter", "unused-but-set-variable", "unused-label", "sign-compare");

  public QuietWarnings {
    gcc = Collections.unmodifiableSortedSet(new TreeSet<>(gcc));
    clang = Collections.unmodifiableSortedSet(new TreeSet<>(clang));
    harmless = Collections.unmodifiableSortedSet(new TreeSet<>(harmless));
  }

  /** What a suite will meet, judged by clang's warnings about the source alone. */
  public static QuietWarnings expected(Set<String> ofSource) {
    SortedSet<String> ofClang = new TreeSet<>(ofSource);
    ofClang.removeAll(OF_UNUSED);
    ofClang.remove("unused-const-variable"); // not given for an included file
    SortedSet<String> ofGcc = new TreeSet<>(ofClang);
    ofGcc.retainAll(SHARED);
    return new QuietWarnings(ofGcc, ofClang, new TreeSet<>());
  }

  /** The warnings of gcc, and those that clang would then give too. */
  public static QuietWarnings ofGcc(SortedSet<String> names, SortedSet<String> harmless) {
    SortedSet<String> ofClang = new TreeSet<>(names);
    ofClang.retainAll(OF_UNUSED);
    return new QuietWarnings(names, ofClang, harmless);
  }

  /** The names of the harmless warnings about the emitted file in a compiler's messages. */
  public static SortedSet<String> harmlessIn(String messages) {
    SortedSet<String> names = new TreeSet<>();
    CompilerMessage.of(messages).stream()
        .filter(CompilerMessage::isAboutInput)
        .forEach(message -> names.addAll(names(message)));
    names.removeIf(
        name ->
            !HARMLESS.contains(name)
                && !HARMLESS_TO_GCC.contains(name)
                && !HARMLESS_TO_CLANG.contains(name));
    return names;
  }

  /** The names of the warnings about the source in a compiler's messages. */
  public static SortedSet<String> named(String messages) {
    SortedSet<String> names = new TreeSet<>();
    CompilerMessage.of(messages).stream()
        .filter(message -> !message.isAboutInput())
        .forEach(message -> names.addAll(names(message)));
    return names;
  }

  private static SortedSet<String> names(CompilerMessage message) {
    SortedSet<String> names = new TreeSet<>();
    for (String option : message.option().map(each -> each.split(",")).orElse(new String[0])) {
      String name = option.strip().replaceFirst("^-W(error=)?", "").replaceFirst("=[0-9]*$", "");
      if (!name.equals("error")) {
        names.add(name);
      }
    }
    return names;
  }

  /** These, and more of them. */
  public QuietWarnings with(QuietWarnings more) {
    SortedSet<String> ofGcc = new TreeSet<>(gcc);
    ofGcc.addAll(more.gcc);
    SortedSet<String> ofClang = new TreeSet<>(clang);
    ofClang.addAll(more.clang);
    SortedSet<String> own = new TreeSet<>(harmless);
    own.addAll(more.harmless);
    return new QuietWarnings(ofGcc, ofClang, own);
  }

  /** Those that every suite of the same source needs: which statics are unused differs. */
  public QuietWarnings ofEverySuite() {
    return new QuietWarnings(lasting(gcc), lasting(clang), new TreeSet<>());
  }

  private static SortedSet<String> lasting(SortedSet<String> names) {
    SortedSet<String> lasting = new TreeSet<>(names);
    lasting.removeAll(Set.of("unused-function", "unneeded-internal-declaration"));
    return lasting;
  }

  /** Whether the source itself needs no pragma. */
  public boolean isEmpty() {
    return gcc.isEmpty() && clang.isEmpty();
  }

  /** The lines that switch them off; clang knows GCC's pragma, but not all of its names. */
  public List<String> pragmas() {
    CodeText out = new CodeText();
    SortedSet<String> both = new TreeSet<>(gcc);
    both.retainAll(clang);
    both.forEach(name -> out.line(pragma(name)));
    only("#if !defined(__clang__)", gcc, both, out);
    only("#if defined(__clang__)", clang, both, out);
    return out.toString().lines().toList();
  }

  /** The lines that switch off what is said of the emitted file itself. */
  public List<String> ownPragmas() {
    CodeText out = new CodeText();
    SortedSet<String> both = new TreeSet<>(harmless);
    both.removeAll(HARMLESS_TO_GCC);
    both.removeAll(HARMLESS_TO_CLANG);
    both.forEach(name -> out.line(pragma(name)));
    SortedSet<String> ofGcc = new TreeSet<>(harmless);
    ofGcc.removeAll(HARMLESS_TO_CLANG);
    only("#if !defined(__clang__)", ofGcc, both, out);
    SortedSet<String> ofClang = new TreeSet<>(harmless);
    ofClang.removeAll(HARMLESS_TO_GCC);
    only("#if defined(__clang__)", ofClang, both, out);
    return out.toString().lines().toList();
  }

  private static void only(String guard, Set<String> names, Set<String> both, CodeText out) {
    SortedSet<String> rest = new TreeSet<>(names);
    rest.removeAll(both);
    if (!rest.isEmpty()) {
      out.line(guard);
      rest.forEach(name -> out.line(pragma(name)));
      out.line("#endif");
    }
  }

  /** Limits are warnings only together with a value, which may be empty here. */
  private static String pragma(String name) {
    String value = name.endsWith("larger-than") || name.equals("stack-usage") ? "=" : "";
    return "#pragma GCC diagnostic ignored \"-W" + name + value + "\"";
  }
}
