package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The live allocations of one run are limited together, not only one by one. */
class HeapLimitTest extends CommandLineFixture {
  @Test
  @InTier(Tier.ALL)
  void tooManyLargeAllocationsAreUnsupported() throws IOException {
    generate(
        """
        #include <stdlib.h>
        int f(void) {
          for (int i = 0; i < 4; i++) if (!calloc(1, %d)) return 0;
          return 1;
        }
        """
            .formatted(MachineOptions.MAX_OBJECT_BYTES),
        "--all",
        "--criterion",
        "branch",
        "--strategy",
        "explore",
        "--budget",
        "1s");
    assertThat(result("f").toString()).as(said()).contains("bytes in all");
  }
}
