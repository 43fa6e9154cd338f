package org.farkas.cli.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Opaque handles that tests build through their API, and setup functions. */
@WithoutLibrarySearch
class HandlesTest extends ProjectFixture {
  private static final String API =
      """
      typedef struct bus bus;
      typedef struct queue queue;
      int bus_open(int speed, bus **out);
      int bus_speed(const bus *b);
      queue *queue_new(bus *b, unsigned capacity);
      int queue_push(queue *q, int value);
      unsigned queue_length(const queue *q);
      """;

  private static final String IMPLEMENTATION =
      API
          + """
          #include <stdlib.h>
          struct bus { int speed; };
          struct queue { unsigned capacity, length; };
          static bus only;
          int bus_open(int speed, bus **out) {
            if (only.speed || speed < 1) return -1;
            only.speed = speed;
            *out = &only;
            return 0;
          }
          int bus_speed(const bus *b) { return b->speed; }
          queue *queue_new(bus *b, unsigned capacity) {
            queue *q = calloc(1, sizeof *q);
            if (q) q->capacity = capacity > 4 ? 4 : capacity;
            return q;
          }
          int queue_push(queue *q, int value) { return q->length < q->capacity ? ++q->length : 0; }
          unsigned queue_length(const queue *q) { return q->length; }
          """;

  private static final String BACKLOG =
      API
          + "int backlog(queue *q) { if (!q) return -1; if (queue_length(q) > 2) return 1; return"
          + " 0; }";

  private static final String LOGGER =
      """
      static int ready, mode;
      void log_init(void) { ready = 1; }
      void log_mode(int key) { if (key == 1234) mode = 1; }
      int log_state(int k) {
        if (!ready) return -1;
        if (k > 3) { if (k < 2) return 2; }
        if (mode) return 1;
        return 0;
      }
      """;

  private String linked() throws IOException {
    return Files.writeString(folder.resolve("api.c"), IMPLEMENTATION).toString();
  }

  @Test
  @InTier(Tier.ALL)
  void aHandleIsBuiltByConstructorsAndOperations() throws IOException {
    assertThat(notCoveredIn(BACKLOG, "--with", linked(), "--criterion", "branch")).isEmpty();
    assertThat(suite("backlog"))
        .containsPattern("bus_open\\(\\d+, &bus_handle\\);")
        .containsPattern("struct queue \\*q = queue_new\\(bus_handle, \\d+\\);")
        .contains("queue_push(q, ", "backlog(q);", "backlog(NULL);");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();

    source(BACKLOG.replace("int queue_push(queue *q, int value);", ""));
    Files.writeString(folder.resolve("api.c"), IMPLEMENTATION.replace("queue_push", "queue_add"));
    assertThat(farkas("replay", results().toString())).as(said()).isOne();
    assertThat(said()).contains("some cannot be run");
  }

  @Test
  @InTier(Tier.ALL)
  void handlesInMembersAndVariablesAreBuilt() throws IOException {
    assertThat(
            notCoveredIn(
                API
                    + """
                    struct context { int id; bus *link; };
                    static bus *main_bus;
                    int member(struct context *c) { if (bus_speed(c->link) == 77) return 1; return 0; }
                    int variable(void) { if (bus_speed(main_bus) == 77) return 1; return 0; }
                    """,
                "--with",
                linked(),
                "--criterion",
                "branch"))
        .isEmpty();
    assertThat(suite("member")).contains("bus_open(77, &link);", "c.link = link;");
    assertThat(suite("variable")).contains("main_bus = main_bus_handle;");
  }

  @Test
  @InTier(Tier.ALL)
  void whatNoSequenceReachesIsNotInfeasible() throws IOException {
    assertThat(
            notCoveredIn(
                API + "int f(queue *q) { if (queue_length(q) == 5) return 1; return 0; }",
                "--with",
                linked(),
                "--criterion",
                "branch",
                "--budget",
                "2s"))
        .containsExactly("f: queue_length(q) == 5 true open");
  }

  @Test
  void everyTestCallsTheSetupFunctionAndProofsDoNotRestOnIt() throws IOException {
    generate(
        LOGGER,
        "--function",
        "log_state",
        "--setup",
        "log_init",
        "--criterion",
        "branch",
        "--budget",
        "2s");
    JsonNode result = result("log_state");
    assertThat(notCovered(result))
        .as(said())
        .containsExactly("!ready true open", "k < 2 true infeasible");
    String suite = suite("log_state");
    assertThat(suite.lines().filter(line -> line.equals("    log_init();")))
        .hasSize(result.get("tests").size());
    assertThat(suite).contains("log_mode(1234);").doesNotContain("mode = ", "ready = ");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void optionsApplyToEveryCallOfTheFunction() throws IOException {
    generate(
        """
        static int last;
        void init(void) { last = 0; }
        int valid(int x) { return x != 7; }
        int f(int x) {
          int before = last;
          last = x;
          if (before == 5) return 1;
          if (before == 7) return 2;
          if (before == 50) return 3;
          return 0;
        }
        """,
        "--function",
        "f",
        "--setup",
        "init",
        "--precondition",
        "valid",
        "--range",
        "x=0..9",
        "--criterion",
        "branch",
        "--budget",
        "2s");
    assertThat(notCovered(result("f")))
        .containsExactly("before == 7 true open", "before == 50 true open");
  }

  @Test
  void aSetupFunctionNeedsABody() throws IOException {
    assertThat(generate("void init(void); int f(void) { return 0; }", "--all", "--setup", "init"))
        .isEqualTo(2);
    assertThat(said()).contains("'init' has no body", "--with");
  }

  @Test
  @InTier(Tier.ALL)
  void projectRunsBuildHandlesAndCallSetupFunctions() throws Exception {
    file("api.c", IMPLEMENTATION);
    file("user.c", BACKLOG);
    file("logger.c", LOGGER);
    file("farkas.yaml", "callees: real\nfiles:\n  logger.c:\n    setup: log_init\n");
    assertThat(run()).as(said()).isLessThan(2);
    assertThat(text("farkas-out/tests/test_user.c")).contains("queue_push(q, ");
    String withoutComments =
        text("farkas-out/tests/test_logger.c").replaceAll("(?s)/\\*.*?\\*/", "");
    assertThat(withoutComments).contains("log_init();").doesNotContain("ready = ");
    assertThat(shell("make -C farkas-out/tests test")).isZero();

    edit("logger.c", "ready = 1;", "ready = 2;");
    run("--accept");
    assertThat(searched()).contains("log_state").doesNotContain("backlog");
  }
}
