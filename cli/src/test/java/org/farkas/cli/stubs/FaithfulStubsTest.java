package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.crosscheck.SanitizedRun;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stubs behave like the functions that they replace. */
@InTier(Tier.ALL)
class FaithfulStubsTest extends CommandLineFixture {
  private static final String ALLOCATORS =
      """
      #include <stddef.h>
      struct row { struct row *next; int cells[200]; };
      struct memory {
        void *(*malloc)(struct memory *, size_t);
        void *(*realloc)(struct memory *, void *, size_t);
        void (*free)(struct memory *, void *);
      };
      void *pool_get(size_t bytes);
      void *x_calloc(size_t count, size_t size);
      void x_free(void *block);
      int f(struct memory *m, int k) {
        struct row *a = pool_get(16 * sizeof *a), *b = x_calloc(8, sizeof *b), *c, *d;
        if (!a || !b) return -1;
        a[15].cells[199] = b[7].cells[199] + 1;
        x_free(b);
        if (!(c = m->malloc(m, sizeof *c))) return -2;
        c->cells[199] = k;
        if (!(d = m->realloc(m, c, 9 * sizeof *c))) { m->free(m, c); return -3; }
        d[8].next = a;
        if (d->cells[199] == 5) return 1;
        return 0;
      }
      """;

  private static final String DERIVED_POINTERS =
      """
      struct message { unsigned char *at; unsigned char bytes[64]; };
      void message_rewind(struct message *m);
      int get_length(const unsigned char **p, const unsigned char *end);
      const char *skip_spaces(const char *s);
      int f(int kind, const unsigned char in[8], const char *text) {
        const unsigned char *p = in;
        struct message m = {0};
        if (kind == 0) {
          get_length(&p, in + 8);
          return in + 8 - p == 3 ? 1 : 2;
        }
        if (kind == 1) {
          const char *word = skip_spaces(text);
          return word && word - text == 2 ? 3 : 4;
        }
        message_rewind(&m);
        return m.at - m.bytes == 40 ? 5 : 6;
      }
      """;

  private static final String SYSTEM_CALLS =
      """
      #include <errno.h>
      #include <netdb.h>
      #include <poll.h>
      #include <pthread.h>
      #include <sys/mman.h>
      #include <unistd.h>
      struct queue { pthread_mutex_t lock; int *first; };
      int f(int kind, struct queue *q) {
        struct pollfd both[2] = {{3, POLLIN, 0}, {4, POLLIN, 0}};
        struct addrinfo *all;
        char bytes[4];
        ssize_t n;
        switch (kind) {
        case 0:
          if ((n = read(3, bytes, 4)) < 0) return errno == EINTR ? 1 : 2;
          return n > 0 && bytes[n - 1] == 'x' ? 3 : 4;
        case 1: return mmap(0, 64, PROT_READ, MAP_SHARED, 3, 0) == MAP_FAILED ? 5 : 6;
        case 2: poll(both, 2, 1); return both[1].revents == POLLERR ? 7 : 8;
        case 3: return getaddrinfo("a", "80", 0, &all) == 0 && all->ai_family == 2 ? 9 : 10;
        default: pthread_mutex_lock(&q->lock); return *q->first == 3 ? 11 : 12;
        }
      }
      """;

  @Test
  void allocatorsGiveTheRequestedBytes() throws IOException {
    assertAllInSuite(ALLOCATORS);

    assertThat(suite("f")).contains("farkas_fail_allocations(").doesNotContain("_rows[]");
  }

  @Test
  void pointersStayInTheirBuffers() throws IOException {
    assertAllInSuite(DERIVED_POINTERS);

    assertThat(suite("f")).contains(".p_offset = 5", ".result_offset = 2", ".m_at_offset = 40");
  }

  @Test
  void systemCallsFollowPosix() throws IOException {
    assertAllInSuite(SYSTEM_CALLS);

    assertThat(suite("f")).contains(".returns = -1", ".error = EINTR", ".returns = (void *)-1");
  }

  @Test
  @Unstrengthened
  void stubsFillArraysAndGiveTypedObjects() throws IOException {
    assertAllInSuite(
        """
        struct node { struct node *next; int value; };
        struct vector { void **items; };
        unsigned char *payload(void);
        struct vector *vector(void);
        void get_address(unsigned char *address);
        int receive(void *data, unsigned length);
        void split(const char *line, char **words);
        int f(int kind, unsigned char length) {
          unsigned char bytes[6] = {0};
          char *words[3];
          switch (kind) {
          case 0: return ((struct node *)payload())->next->value == 2 ? 1 : 2;
          case 1: return ((struct node *)vector()->items[0])->next->value == 2 ? 3 : 4;
          case 2: get_address(bytes); return bytes[5] == 7 ? 5 : 6;
          case 3: receive(bytes, length & 7); return bytes[4] == 7 ? 7 : 8;
          default: split("a b c", words); return words[2][0] == 'c' ? 9 : 10;
          }
        }
        """);

    assertThat(suite("f"))
        .as("the stub writes the fifth byte only if the length allows it")
        .containsPattern("(?s)\\.writes_data = [56](?:(?!\\n}).)*\\.length, [5-7]\\)");
  }

  @Test
  @Unstrengthened
  void aHandleKeepsItsPointers() throws IOException {
    assertAllInSuite(
        """
        struct lexer { const char *text; int token; };
        void advance(struct lexer *lexer);
        int f(struct lexer *lexer) {
          int before = lexer->token;
          advance(lexer);
          if (lexer->text[0] == 'x') return 1;
          return lexer->token != before ? 2 : 3;
        }
        """);

    assertThat(suite("f").split("\\.writes_lexer = 1", -1))
        .as("only the test that needs another token lets the stub write")
        .hasSize(2);
  }

  @Test
  void aFaultThatNeedsAnImpossibleStubIsAPrecondition() throws IOException {
    generate(
        """
        enum shape { DOT, LINE, BOX };
        enum shape shape_of(void);
        int name_of(const char **name);
        void assert_failed(const char *file, int line);
        static const int CORNERS[] = {1, 2, 4};
        int f(int kind, unsigned index) {
          const char *name = 0;
          if (kind == 0) return CORNERS[shape_of()];
          if (kind == 1) return name_of(&name) == 0 ? name[0] : -1;
          if (index > 2) assert_failed("unit.c", 10);
          return CORNERS[index];
        }
        """,
        "--function",
        "f",
        "--budget",
        "3s");

    assertThat(result("f").get("findings").valueStream().map(JsonNode::toString))
        .as(said())
        .singleElement()
        .asString()
        .contains("assert_failed() is called");
    assertThat(notCovered(result("f"))).isEmpty();
  }

  @Test
  void noProofDependsOnASummary() throws IOException {
    generate(
        """
        enum shape { DOT, LINE };
        enum shape shape_of(void);
        void *x_calloc(unsigned long count, unsigned long size);
        void assert_failed(const char *file, int line);
        int f(int n) {
          char *block = x_calloc(1, 4);
          if (shape_of() > LINE) return 1;
          if (block && block[0] != 0) return 2;
          if (n > 9) assert_failed("unit.c", 9);
          if (n > 20) return 3;
          return 0;
        }
        """,
        "--function",
        "f",
        "--budget",
        "3s");

    assertThat(notCovered(result("f"))).as(said()).isEmpty();
  }

  @Test
  void unexpectedResultsAreTriedBeforeAllBuffersHaveGrown() throws IOException {
    generate(
        """
        enum state { IDLE, BUSY };
        enum state state(void);
        int f(const char *s, const unsigned char *b, int n) {
          int k = 0;
          for (int i = 0; i < n; i++) if (b[i] == s[k]) k++;
          if (k * 7 + n != 24) return 0;
          switch (state()) { case IDLE: return 1; case BUSY: return 2; default: return 3; }
        }
        """,
        "--function",
        "f",
        "--strategy",
        "explore",
        "--budget",
        "3s");

    assertThat(notCovered(result("f"))).as(said()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded"})
  void eachSearchSetsErrnoAndAllocates(String strategy) throws IOException {
    generate(
        """
        #include <errno.h>
        #include <unistd.h>
        void *x_malloc(size_t size);
        int f(void) {
          char *block = x_malloc(9000);
          if (!block) return -1;
          block[8999] = 1;
          if (close(3) == 0) return 0;
          return errno == EINTR ? 1 : 2;
        }
        """,
        "--function",
        "f",
        "--strategy",
        strategy,
        "--budget",
        "3s");

    assertThat(notCovered(result("f"))).as(said()).isEmpty();
    assertThat(notInSuite(result("f"))).as(said()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cmocka", "googletest"})
  void otherFrameworksHaveTheSameStubs(String framework) throws IOException {
    for (String text : List.of(ALLOCATORS, DERIVED_POINTERS, SYSTEM_CALLS)) {
      generate(text, "--function", "f", "--budget", "5s", "--framework", framework);

      assertThat(notInSuite(result("f"))).as(said()).isEmpty();
    }
  }

  /** Every target has a test that passes with sanitizers and replays, and nothing faults. */
  private void assertAllInSuite(String text) throws IOException {
    generate(text, "--function", "f", "--budget", "5s");

    List<String> missing = new ArrayList<>(notCovered(result("f")));
    missing.addAll(notInSuite(result("f")));
    assertThat(missing).as(said()).isEmpty();
    assertThat(result("f").get("findings")).as(said()).isEmpty();
    assertThat(SanitizedRun.failureOf(functionFolder("f").getParent(), folder)).isEmpty();
    assertThat(farkas("replay", functionFolder("f").toString())).as(said()).isZero();
  }
}
