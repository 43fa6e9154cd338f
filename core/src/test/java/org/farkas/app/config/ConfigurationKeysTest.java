package org.farkas.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.job.options.Option;
import org.farkas.job.options.Option.Language;
import org.farkas.job.options.Option.Level;
import org.farkas.job.options.Options;
import org.junit.jupiter.api.Test;

class ConfigurationKeysTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(.*?)` \\| (top|file|function) \\| (all|C|Java) \\|");

  @Test
  void everyOptionHasAKeyUnlessItBelongsToOneCommand() {
    List<String> names = Options.declared().stream().map(Option::name).toList();
    assertThat(names).doesNotHaveDuplicates();
    assertThat(names.stream().filter(name -> !ConfigurationFile.names().contains(name)))
        .containsExactlyInAnyOrder(
            "config", "function", "all", "class", "resume", "allow-uncontained");
  }

  @Test
  void theManualHasEveryKeyWithItsLevelAndLanguage() throws IOException {
    List<String> documented = new ArrayList<>();
    Matcher row = ROW.matcher(Files.readString(Path.of("../docs/configuration.md")));
    while (row.find()) {
      for (String key : row.group(1).split("`, `", -1)) {
        documented.add(key);
        assertThat(row.group(2)).as(key).isEqualTo(level(key));
        Options.named(key)
            .ifPresent(option -> assertThat(row.group(3)).as(key).isEqualTo(language(option)));
      }
    }
    documented.add(ConfigurationFile.FILES); // it is in the table of levels
    assertThat(documented)
        .containsExactlyInAnyOrderElementsOf(ConfigurationCheck.keys(Level.PROJECT));
  }

  private static String level(String key) {
    if (ConfigurationCheck.keys(Level.FUNCTION).contains(key)) {
      return "function";
    }
    return ConfigurationCheck.keys(Level.FILE).contains(key) ? "file" : "top";
  }

  private static String language(Option<?> option) {
    if (!option.isFor(Language.JAVA)) {
      return "C";
    }
    return option.isFor(Language.C) ? "all" : "Java";
  }
}
