package org.farkas.app.jvm.builds;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PomTest {
  @Test
  void theOptionsThatTrialsLackAreKnownWithoutTheirValues() {
    Pom pom =
        Pom.parse(
            """
            <project><build><plugins><plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <argLine>@{argLine} -Xmx1g -Dmode=test -javaagent:/home/a.jar --add-opens java.base/java.io=ALL-UNNAMED -XX:+UseZGC</argLine>
                <enableAssertions>false</enableAssertions>
              </configuration>
            </plugin></plugins></build></project>
            """);

    assertThat(MavenSettings.of(pom.children().getFirst()).otherOptions())
        .containsExactly("-javaagent", "--add-opens", "-XX:+UseZGC", "-da");
  }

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
