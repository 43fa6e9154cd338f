package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.fixtures.ProjectFixture;

/** A project that has every verdict and a finding, and markup wherever a user can write text. */
abstract class ReportFixture extends ProjectFixture {
  static final String HOSTILE_NAME = "a&b <i>.c";

  void generateSample(String... options) throws IOException {
    file(
        "gate.c",
        """
        /* </code><script>document.title = 'run'</script> \033[31m */
        int gate(int a, int b, int c)
        {
            /* größe */ if (a > 0 && (b < 0 || a < 0))
                return 1;
            if (c == 7 && b == 0)
                return a / -b;
            return 0;
        }

        int counter(void)
        {
            static int calls = -100000;
            if (++calls == 3)
                return 1;
            if (calls == 9)
                return 2;
            return 0;
        }
        """);
    file(HOSTILE_NAME, "int tag(char c) { return c == '<' ? 1 : 0; }\n");
    file(
        "farkas.yaml",
        """
        justify:
          - function: counter
            text: calls == 9
            reason: see <b>procedure</b> 12 & "13"
        """);
    assertThat(run(options)).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(project().get("targets").toString())
        .isEqualTo(
            """
            {"total":19,"covered":16,"infeasible":1,"open":2,"notInSuite":2,"justified":1}\
            """);
  }

  Path report(String file) {
    return output().resolve("report").resolve(file);
  }
}
