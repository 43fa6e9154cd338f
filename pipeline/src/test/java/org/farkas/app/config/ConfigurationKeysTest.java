package org.farkas.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.junit.jupiter.api.Test;

class ConfigurationKeysTest {
  @Test
  void everyOptionHasAKeyUnlessItBelongsToOneCommand() {
    List<String> names = Options.declared().stream().map(Option::name).toList();
    assertThat(names).doesNotHaveDuplicates();
    assertThat(names.stream().filter(name -> !ConfigurationFile.names().contains(name)))
        .containsExactlyInAnyOrder(
            "accept-only",
            "polish",
            "forget",
            "config",
            "function",
            "all",
            "class",
            "resume",
            "allow-uncontained");
  }
}
