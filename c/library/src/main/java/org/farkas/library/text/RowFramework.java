package org.farkas.library.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.text.Include;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The test framework of an installed file. Only the header of helpers depends on it.
 *
 * @param header as the project's tests include it, with its brackets or quotes
 */
@NullMarked
public record RowFramework(Kind kind, String header) {
  public static final RowFramework NONE = new RowFramework(Kind.PLAIN, "");

  /** A framework, with patterns for its header and for the names of its libraries. */
  public enum Kind {
    PLAIN(Language.C, "(?!)", "(?!)"),
    CMOCKA(Language.C, "(.*/)?cmocka\\.h", "cmocka"),
    GOOGLETEST(Language.CPP, "(.*/)?g(test|mock)\\.h", "gtest|gmock"),
    CATCH3(Language.CPP, "catch2/catch_\\w+\\.hpp", "catch"),
    CATCH2(Language.CPP, "(.*/)?catch\\.hpp", "catch"),
    DOCTEST(Language.CPP, "(.*/)?doctest\\.h", "doctest");

    private final Language language;
    private final String headers;
    private final String libraries;

    Kind(Language language, String headers, String libraries) {
      this.language = language;
      this.headers = headers;
      this.libraries = libraries;
    }
  }

  /** The framework that most of some test files include, if tests in this language can use it. */
  public static RowFramework of(List<String> tests, Language language) {
    return tests.stream()
        .flatMap(it -> Include.in(it).stream())
        .filter(Include::isPortable)
        .flatMap(
            include ->
                Stream.of(Kind.values())
                    .filter(it -> it.language == language && include.name().matches(it.headers))
                    .map(it -> new RowFramework(it, spelling(include))))
        .collect(Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(NONE);
  }

  private static String spelling(Include include) {
    return (include.isQuoted() ? "\"%s\"" : "<%s>").formatted(include.name());
  }

  /** Finds the word with which a build names one of its libraries. */
  public Pattern libraries() {
    return Pattern.compile(kind.libraries, Pattern.CASE_INSENSITIVE);
  }

  /** The part of the helpers that compares, and that runs the tests. */
  String text(boolean isCpp) {
    boolean counts = kind == Kind.PLAIN || kind == Kind.CMOCKA;
    return (counts ? InstalledText.part("count.h") : "")
        + InstalledText.part(kind.name().toLowerCase(Locale.ROOT) + (isCpp ? ".hpp" : ".h"))
            .replace("FRAMEWORK_HEADER", header);
  }
}
