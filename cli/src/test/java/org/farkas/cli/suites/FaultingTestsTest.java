package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.junit.jupiter.api.Test;

/** A test that faults does not end the search for one that passes. */
@WithoutLibrarySearch
class FaultingTestsTest extends ProjectFixture {
  @Test
  void aTargetWithOnlyAFaultingTestIsOpenIfTimeRanOut() throws IOException {
    file(
        "pages.c",
        """
        #include <assert.h>
        #include <stdint.h>
        #include <string.h>
        struct geometry { uint32_t unit, page_bytes, pages; };
        struct store { uint8_t *cells; const struct geometry *shape; };
        struct port { void *owner; };
        int page_fetch(const struct port *port, uint32_t page, uint32_t at, void *to, uint32_t n) {
            struct store *s = port->owner;
            assert(page < s->shape->pages);
            assert(at % s->shape->unit == 0);
            assert(n % s->shape->unit == 0);
            assert(at + n <= s->shape->page_bytes);
            memcpy(to, s->cells + page * s->shape->page_bytes + at, n);
            return 0;
        }
        """);

    assertThat(run("--budget=5ms")).as(said()).isOne();
    assertThat(project().at("/files/0/gaps/0/reason").asText())
        .contains("budget: only a test that faults was found");

    assertThat(run()).as(said()).isZero();
    assertThat(project().at("/files/0/tests").asInt()).isOne();
  }

  @Test
  void aTargetThatAlwaysFaultsIsNotOpen() throws IOException {
    file("die.c", "#include <stdlib.h>\nint die(int *p) { free(p); return *p; }\n");

    assertThat(run()).as(said()).isZero();
    assertThat(project().at("/targets/notInSuite").asInt()).isOne();
  }
}
