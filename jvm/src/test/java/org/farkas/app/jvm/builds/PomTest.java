package org.farkas.app.jvm.builds;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PomTest {
  @Test
  void aPropertyWithAnInvalidNameCostsOnlyItself() {
    Pom effective =
        Pom.parse(
            """
            <!-- Generated -->
            <?xml version="1.0" encoding="UTF-8"?>
            <project>
              <properties>
                <docs/sample>a &lt; b</docs/sample>
                <argLine>-Dprice=$5</argLine>
              </properties>
            </project>
            """);

    assertThat(effective.text("project/properties/argLine")).isEqualTo("-Dprice=$5");
  }
}
