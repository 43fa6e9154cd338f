package org.farkas.source.language;

import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the name of a C or C++ file says about its use. */
@NullMarked
public enum FileKind {
  /** It is compiled by itself. */
  SOURCE("(?i:c|cc|cpp|cxx|c\\+\\+)"),
  /**
   * It is compiled by itself, but Farkas cannot test it: a C++ module, assembly, or a relative of
   * C. The name decides only where no build says what is compiled.
   */
  OTHER_SOURCE("cppm|ccm|cxxm|c\\+\\+m|ixx|mpp|cp|S|s|sx|asm|mm|cu|ino"),
  HEADER("h|H|hh|hpp|hxx"),
  /** It has the bodies for a header, which includes it. */
  HEADER_BODIES("inl|ipp|tpp|tcc"),
  /** It has a table or a list, and is included in the middle of other code. */
  FRAGMENT("inc|def");

  private final Pattern names;

  FileKind(String suffixes) {
    this.names = Pattern.compile("(?s).*\\.(" + suffixes + ")");
  }

  public boolean has(Path file) {
    return names.matcher(file.toString()).matches();
  }

  /** Whether a file of this name is meant for {@code #include}. */
  public static boolean isIncluded(String name) {
    return Stream.of(HEADER, HEADER_BODIES, FRAGMENT)
        .anyMatch(it -> it.names.matcher(name).matches());
  }
}
