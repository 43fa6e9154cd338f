package org.farkas.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Category;
import org.farkas.job.ExitStatus;
import org.farkas.testing.Modules;
import org.junit.jupiter.api.Test;

/** Every code of a problem is explained in docs/reference/errors.md, and nothing else is. */
class ErrorPageTest {
  private static final Path PAGE = Path.of("../docs/reference/errors.md");

  /** Where a code stands in the source: behind a factory, a category, or clang's messages' kind. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?:\\.(?:user|unsupported|internal|resources)\\(|Category\\.[A-Z]+,|new Kind\\()"
              + "\\s*\"([a-z0-9]+(?:-[a-z0-9]+)*)\"");

  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9-]+)` \\|");

  private static Set<String> all(Pattern pattern, String text) {
    Set<String> found = new TreeSet<>();
    Matcher matcher = pattern.matcher(text);
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }

  private static String sources() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path file : Modules.files("src/main/java")) {
      text.append(Files.readString(file));
    }
    return text.toString();
  }

  @Test
  void everyCodeIsExplained() throws IOException {
    Set<String> missing = all(CODE, sources());
    missing.removeAll(all(ROW, Files.readString(PAGE)));
    assertThat(missing).as("codes that need a row in docs/reference/errors.md").isEmpty();
  }

  @Test
  void noCodeStandsUnderTheWrongExitCode() throws IOException {
    String sources = sources().replace("new Kind(", ""); // a kind has no category
    String page = Files.readString(PAGE);
    Set<String> codes = all(CODE, sources);
    for (Category category : Category.values()) {
      String ofCategory =
          "(?:\\.%s\\(|Category\\.%s,)\\s*\"([a-z0-9-]+)\""
              .formatted(category.name().toLowerCase(Locale.ROOT), category);
      Set<String> others = new TreeSet<>(codes);
      others.removeAll(all(Pattern.compile(ofCategory), sources));
      int start = page.indexOf("give exit code " + ExitStatus.of(category).code());
      String section = page.substring(start).split("\n## ", 2)[0];
      assertThat(all(ROW, section)).isNotEmpty().doesNotContainAnyElementsOf(others);
    }
  }

  @Test
  void everyExplainedCodeExists() throws IOException {
    String sources = sources();
    String launcher = Files.readString(Path.of("../scripts/environment.sh"));
    Set<String> explained = all(ROW, Files.readString(PAGE));
    explained.removeAll(Set.of("ir-syntax", "suite-not-written")); // released, so they stay
    assertThat(explained)
        .isNotEmpty()
        .allMatch(
            code -> sources.contains("\"" + code + "\"") || launcher.contains("[" + code + "]"),
            "stands in some source file");
  }
}
