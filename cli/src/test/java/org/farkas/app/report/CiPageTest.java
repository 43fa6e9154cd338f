package org.farkas.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CiPageTest {
  private static List<String> all(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(each -> each.group(1)).toList();
  }

  @Test
  void eachJobIsYamlAndPublishesOnlyFilesThatItsFormatsWrite() throws IOException {
    String page = Files.readString(Path.of("../docs/guides/projects-and-ci.md"));
    List<String> jobs = all("(?s)```yaml\n(.*?)```", page.substring(page.indexOf("## Run in CI")));
    assertThat(jobs).hasSize(2);
    for (String job : jobs) {
      assertThat(new YAMLMapper().readTree(job).findValue("farkas")).isNotEmpty();
      List<String> written =
          Stream.of(all("--format (\\S+)", job).getFirst().split(",", -1))
              .map(name -> ReportFormat.valueOf(name.toUpperCase(Locale.ROOT)).file())
              .toList();
      assertThat(all("farkas-out/report/(\\S+)", job)).isNotEmpty().isSubsetOf(written);
    }
    JsonNode permissions = new YAMLMapper().readTree(jobs.getFirst()).findValue("permissions");
    assertThat(permissions.path("actions").asText()).isEqualTo("read");
    assertThat(all("apt-get install (.*)", jobs.getLast()).getFirst().split(" ", -1))
        .contains("gcc", "g++", "maven");
  }
}
