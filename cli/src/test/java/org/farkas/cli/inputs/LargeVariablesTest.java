package org.farkas.cli.inputs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** Variables of other files that are larger than others that are inputs. */
class LargeVariablesTest extends CommandLineFixture {
  LargeVariablesTest() {
    super(300_000);
  }

  @Test
  void whatIsTooLargeIsSaidToBe() throws IOException {
    assertThat(
            generate(
                """
                struct application { char pad[3000000]; int mode; };
                extern struct application application;
                int f(void) { if (application.mode == 3) return 1; return 0; }
                """,
                "--all",
                "--criterion",
                "branch"))
        .as(said())
        .isEqualTo(1);
    assertThat(said().replaceAll("\\s+", " "))
        .contains(
            "variable 'application' of another file is too large to be an input (3000004 bytes);"
                + " link that file with --with");
  }
}
