package org.farkas.library.text;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.Resources;
import org.farkas.base.text.CLexer;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The text of a file with rows that needs no Farkas, and of its header of helpers.
 *
 * @param includes the lines that declare the library's interface
 * @param support gives the fakes and helpers that statements with some words may need
 * @param roots the definitions that it needs in any case, such as stubs for missing functions
 * @param resets statements that may be needed before each row
 */
@NullMarked
public record InstalledText(
    Language language,
    String includes,
    Function<Set<String>, String> support,
    Set<String> roots,
    List<String> resets) {
  /** The header calls a function of this name before each row. */
  public static final String RESET = "row_reset";

  static String part(String file) {
    return Resources.text(InstalledText.class, "installed/" + file);
  }

  public static String headerName(Language language) {
    return switch (language) {
      case C -> "farkas_rows.h";
      case CPP -> "farkas_rows.hpp";
    };
  }

  public static String fileName(String library, Language language) {
    return "test_%s_rows.%s"
        .formatted(
            library,
            switch (language) {
              case C -> "c";
              case CPP -> "cpp";
            });
  }

  /** Whether a {@code main} in the file calls the tests. Otherwise they register themselves. */
  public boolean hasMain() {
    return language == Language.C;
  }

  /** Whether a file gets only the definitions of its helpers that it names. */
  public boolean prunesHelpers() {
    return language == Language.C;
  }

  /** What follows the start in a file without rows. */
  public String withoutRows() {
    return hasMain()
        ? "static void %s(void) { }\n\nint main(void)\n{\n    return rows_done();\n}\n"
            .formatted(RESET)
        : "static void %s() { }\n".formatted(RESET);
  }

  /** Farkas runs the rows without their framework, by defining {@code ROW} before this header. */
  public String header(RowFramework framework) {
    boolean isCpp = language == Language.CPP;
    return part("start.h")
        + (isCpp ? CppSupport.STANDARD_HEADERS : SupportText.STANDARD_HEADERS)
        + "\n"
        + RowHelpers.common(isCpp).stripTrailing()
        + "\n\n"
        + part("run.h")
        + "\n#ifndef ROW\n"
        + framework.text(isCpp)
        + "#endif\n#endif\n";
  }

  /** What lets Farkas run an installed file without its framework. It stands before the file. */
  public String runner() {
    return "#define ROW(call, expected) ROW_RUN(call)\n#define rows_done() 0\n"
        + part(hasMain() ? "plain.h" : "plain.hpp");
  }

  /** The start of a new file. It tells the compiler to keep quiet about some warnings. */
  public String start(String library, Set<String> warnings) {
    String pragmas =
        warnings.stream()
            .map("#pragma GCC diagnostic ignored \"-W%s\"\n"::formatted)
            .collect(Collectors.joining());
    return part("head.c").replace("LIBRARY", library)
        + (warnings.isEmpty()
            ? ""
            : "#ifdef __GNUC__\n"
                + (warnings.equals(Set.of("deprecated-declarations")) ? "" : part("pragmas.h"))
                + pragmas
                + "#endif\n")
        + includes
        + "\n";
  }

  /** The fakes and helpers that some rows may need beside their own pieces. */
  public String helpersFor(RowSheet sheet) {
    Set<String> words = sheet.words();
    boolean usesFiles = words.remove("IN_FOLDER");
    String rare = RowHelpers.rare(words);
    return (support.apply(words) + (usesFiles ? part("files.c") + "\n" : "") + rare)
        .replace("static __attribute__((unused)) ", "static inline ")
        .replace("\nconst char *farkas_calls(", "\nstatic inline const char *farkas_calls(")
        .replace("\nlong farkas_callback_countdown", "\nstatic long farkas_callback_countdown");
  }

  /** Those of the resets whose variables and functions some code has. */
  public List<String> resetsFor(String code) {
    Set<String> words = Set.copyOf(CLexer.words(code));
    return resets.stream()
        .filter(
            it ->
                CLexer.words(it).stream()
                    .filter(word -> word.startsWith("farkas_"))
                    .allMatch(words::contains))
        .toList();
  }

  /** The name of a test in reports. */
  public String nameOf(RowSheet.Table table) {
    return table.name() + (!hasMain() && !isSplit(table) ? "_rows" : "");
  }

  private static boolean isSplit(RowSheet.Table table) {
    return table.id().matches("[^_]+_(?!test_)[A-Za-z].*");
  }

  public String test(RowSheet.Table table) {
    String rows = RowSheet.indented(table.statements());
    if (hasMain()) {
      return "static void %s(void)\n{\n%s}\n".formatted(table.name(), rows);
    }
    return "TEST(%s) {\n%s}\n"
        .formatted(
            isSplit(table) ? table.id().replaceFirst("_", ", ") : table.id() + ", rows", rows);
  }
}
