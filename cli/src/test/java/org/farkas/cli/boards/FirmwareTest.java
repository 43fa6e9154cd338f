package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Driver contexts, task loops and long-lived state, as project runs. */
@WithoutLibrarySearch
class FirmwareTest extends ProjectFixture {
  private void assertAllInTheSuite() throws Exception {
    assertThat(project().at("/targets/open").asInt(-1)).as(said()).isZero();
    assertThat(project().at("/targets/notInSuite").asInt(-1)).as(said()).isZero();
    assertThat(project().at("/targets/infeasible").asInt(-1)).as(said()).isZero();
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void contextsKeepTheirContentsAndGetTheTypesOfLinkedFiles() throws Exception {
    file(
        "dev.h",
        """
        struct port { int speed; };
        struct dev { struct port *port; int magic; void *state; };
        void bus_lock(void *context);
        int level(struct dev *d);
        """);
    file(
        "dev.c",
        """
        #include "dev.h"
        int fast(struct dev *d) {
          bus_lock(d);
          return d->port->speed > 9600 && d->magic * 3 == 36963 ? 1 : 0;
        }
        int high(struct dev *d) { return level(d) > 70 ? 1 : 0; }
        """);
    file(
        "impl.c",
        """
        #include "dev.h"
        struct state { int *level; };
        int level(struct dev *d) { return *((struct state *)d->state)->level; }
        """);

    run("--callees", "real", "--include", "dev.c", "--deterministic");

    assertAllInTheSuite();
  }

  @Test
  @InTier(Tier.ALL)
  void whatAStubMayChangeInAContextIsNotProvedUnchanged() throws Exception {
    file(
        "a.c",
        """
        struct dev { int *port; int busy; };
        void poll(void *context);
        int f(struct dev *d) { d->busy = 0; poll(d); return d->busy ? 1 : 0; }
        """);

    run("--budget", "1s", "--deterministic");

    assertThat(project().at("/targets/infeasible").asInt(-1)).isZero();
    assertThat(project().at("/targets/open").asInt()).isOne();
  }

  @Test
  @InTier(Tier.ALL)
  void suitesLeaveTaskLoopsAndNoticeAChangeInThem() throws Exception {
    file(
        "a.c",
        """
        int start(void); int pressed(void); void led(int on); void wait_tick(void);
        int error;
        int task(void) {
          int held = 0;
          if (start() == 77) return -1;
          for (;;) {
            if (pressed()) held++; else held = 0;
            if (held == 3) led(1);
            wait_tick();
          }
        }
        void fatal(int code) { if (code > 5) error = 41; while (1) { } }
        """);

    run("--deterministic");

    assertAllInTheSuite();
    assertThat(text("farkas-out/tests/test_a.c")).contains("FARKAS_UNTIL_IDLE(20) {");
    edit("a.c", "error = 41", "error = 42");
    assertThat(shell("make -B -C farkas-out/tests test")).isNotZero();
    edit("a.c", "error = 42", "error = 41");
    edit("a.c", "led(1);", "led(2);");
    assertThat(shell("make -B -C farkas-out/tests test")).isNotZero();
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void countersInStaticLocalsAreReachedByLoopsOfCalls() throws Exception {
    file(
        "a.c",
        """
        _Bool pin(void); void pressed(void); void released(void);
        int watchdog(int kicked) {
          static unsigned ms;
          if (kicked) ms = 0; else if (++ms >= 500) return 1;
          return 0;
        }
        void debounce(void) {
          static unsigned char count; static _Bool down;
          if (pin() == down) count = 0;
          else if (++count >= 50) { down = !down; count = 0; if (down) pressed(); else released(); }
        }
        """);

    run("--deterministic");

    assertAllInTheSuite();
    assertThat(text("farkas-out/tests/test_a.c")).contains("i < 499;", "[0 ... 49]");
  }

  @Test
  @InTier(Tier.ALL)
  void aFunctionIsRepeatedOnlyAsOftenAsRequested() throws Exception {
    Path source = file("a.c", "int tick(void) { static int ms; return ++ms >= 500 ? 1 : 0; }\n");

    assertThat(run(source, "--all", "--deterministic", "--budget", "1s", "--calls", "1"))
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(said()).contains("--calls");
    assertThat(run(source, "--all", "--deterministic", "--budget", "1s", "--calls", "499"))
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(run(source, "--all", "--deterministic", "--budget", "1s", "--calls", "500"))
        .as(said())
        .isZero();
  }
}
