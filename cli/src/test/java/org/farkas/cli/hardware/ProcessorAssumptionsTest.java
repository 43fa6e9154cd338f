package org.farkas.cli.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Verdicts name what they take for granted of the processor, and only where it can matter. */
class ProcessorAssumptionsTest extends CommandLineFixture {
  @Test
  @InTier(Tier.ALL)
  void encodingsAndSpuriousFailuresAreNamed() throws IOException {
    notCoveredIn(
        """
        #include <stdatomic.h>
        int bytes(long double *p) { unsigned char *b = (unsigned char *)p; return b[7] == 1 && b[8] == 1; }
        int weak(atomic_int *p) { int e = *p; return atomic_compare_exchange_weak(p, &e, 3) ? 1 : 2; }
        int plain(atomic_int *p) { return *p == 1 && *p == 2; }
        """,
        "--assume=no-interrupts(*)=there is one thread");
    assertThat(itemsOf(result("bytes"), "bytes").toString())
        .contains("leading bit of the significand");
    assertThat(itemsOf(result("weak"), "weak").toString()).contains("does not fail spuriously");
    assertThat(itemsOf(result("plain"), "plain").toString())
        .doesNotContain("significand", "spuriously");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }
}
