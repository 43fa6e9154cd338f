package org.farkas.cli.inputs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

class LargeUnionTest extends CommandLineFixture {
  @Test
  void equalBytesOfAUnionAreComparedInALoop() throws IOException {
    String text =
        """
        union state { char raw[70000]; struct { short table[30000]; int tag; char *at; } s; };
        void start(union state *u) {
          char unset[1];
          __builtin_memset(u, 0xee, sizeof *u);
          u->s.tag = 7;
          __builtin_memcpy(u->raw + 100, unset, 1);
        }
        """;

    assertThat(generate(text, "--function", "start")).as(said()).isZero();

    assertThat(notInSuite(result("start"))).isEmpty();
    assertThat(suite("start")).contains("(const unsigned char *)(").hasSizeLessThan(30_000);
  }
}
