package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.OwnTestsFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** Each open target lies after a hash that only the inputs of the project's own test match. */
@WithoutLibrarySearch
class RecordedCallsTest extends OwnTestsFixture {
  private static final String HASH =
      """
      static unsigned long long mix(unsigned long long h) {
        h = (h ^ h >> 29) * (h | 1) + 77;
        h = (h ^ h >> 31) * (h | 1) + 78;
        return (h ^ h >> 27) * (h | 1) + 79;
      }
      """;

  private static final String LOCK =
      HASH
          + """
          int turn(long long key, int a, int b) {
            if (mix(key) == 0x%xull) return a == 5 ? 1 : 2;
            if (mix(key) == 0x%xull) return b == 6 ? 3 : 4;
            return 0;
          }
          """
              .formatted(mix(0x1122334455667788L), mix(0x2233445566778899L));

  /** The explorer alone keeps the runs short, and cannot invert the hash either. */
  private void fillGap(String... options) {
    String[] usual = {"--existing", "--strengthen", "off", "--strategy", "explore", "--budget=1s"};
    run("generate", Stream.concat(Stream.of(usual), Stream.of(options)).toArray(String[]::new));
  }

  private String suiteText(String file) throws IOException {
    return Files.readString(results().resolve("tests/" + file));
  }

  @Test
  @InTier(Tier.ALL)
  void searchesStartFromArgumentsVariablesAndTheResultsOfCallees() throws IOException {
    write(
        "ring.h",
        """
        struct node { struct node *next; int level; };
        struct ring { struct node *head; int (*weigh)(int); };
        int visit(struct ring *ring, int limit), poll_device(int mode), read_key(long long *key);
        int login(const char *start, const char *end, int retries);
        extern long long secret;
        """);
    write(
        "ring.c",
        "#include <stdlib.h>\n#include \"ring.h\"\n"
            + HASH
            + """
            int visit(struct ring *ring, int limit) {
              struct node *n = ring->head;
              if (n->next->next->next->next->next->next->next != n) return -1;
              if (mix(secret) != 0x%xull) return -2;
              return ring->weigh(n->next->level) > limit ? 1 : 0;
            }
            int login(const char *start, const char *end, int retries) {
              unsigned long long h = 0;
              for (const char *p = start; p < end; p++) h = h * 131 + *p;
              if (mix(h) != 0x%xull) return -1;
              void *session = malloc(4);
              if (!session) return -2;
              free(session);
              return retries == 4711 ? 1 : 0;
            }
            int poll_device(int mode) {
              long long key;
              if (read_key(&key) != 8 || mix(key) != 0x%xull) return -1;
              return mode == 99 ? 1 : 0;
            }
            """
                .formatted(mix(0x1234567890abcdefL), mix("open sesame"), mix(0x7eedfacecafeL)));
    write(
        "ring_test.c",
        """
        #include <stdlib.h>
        #include "ring.h"
        long long secret = 0x1234567890abcdef;
        static int twice(int x) { return 2 * x; }
        int read_key(long long *key) { *key = 0x7eedfacecafe; return 8; }
        int main(void) {
          struct node *all[7];
          for (int i = 0; i < 7; i++) all[i] = malloc(sizeof **all);
          for (int i = 0; i < 7; i++) *all[i] = (struct node){all[(i + 1) % 7], i};
          struct ring ring = {all[0], twice};
          const char *text = "open sesame, and much else";
          return visit(&ring, 10) || login(text, text + 11, 0) || poll_device(0);
        }
        """);
    write("Makefile", "test:\n\t$(CC) -O2 -o ring_test *.c && ./ring_test\n");

    fillGap();

    assertThat(gaps()).as(said()).isEmpty();
    assertThat(suiteText("test_ring.c"))
        .contains("secret = " + 0x1234567890abcdefL, "\"open sesame\"", "key = " + 0x7eedfacecafeL)
        .doesNotContain("much else");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aCallWithDataFromAnIgnoredFileIsNotUsed() throws IOException {
    Tools.require("git");
    write(
        "door.c",
        HASH
            + """
            int enter(const char *word, int floor) {
              unsigned long long h = 0;
              for (; *word; word++) h = h * 131 + *word;
              if (mix(h) == 0x%xull) return floor == 5 ? 1 : 2;
              if (mix(h) == 0x%xull) return floor == 6 ? 3 : 4;
              return 0;
            }
            """
                .formatted(mix("MADEUP-private-word"), mix("a word for all to see")));
    write(
        "door_test.c",
        """
        #include <stdio.h>
        int enter(const char *, int);
        int main(void) {
          static char word[64];
          fscanf(fopen("word.txt", "r"), "%63s", word);
          return enter(word, 0) != 2 || enter("a word for all to see", 0) != 4;
        }
        """);
    write("word.txt", "MADEUP-private-word\n");
    write(".gitignore", "word.txt\n");
    write("Makefile", "test:\n\t$(CC) -o door_test *.c && ./door_test\n");

    fillGap();

    assertThat(suiteText("test_door.c")).contains("a word for all").doesNotContain("MADEUP");
  }

  @Test
  @InTier(Tier.ALL)
  void onlyPassingTestsGiveCallsAndRecordingCanBeSwitchedOff() throws IOException {
    write("lock.c", LOCK);
    write(
        "lock_test.c",
        """
        int turn(long long, int, int);
        int main(int count, char **words) {
          return turn(count == 1 ? 0x1122334455667788 : 0x2233445566778899, 0, 0) != 2;
        }
        """);
    write("Makefile", "test:\n\t$(CC) -o lock_test *.c && ./lock_test && ./lock_test wrong\n");

    fillGap();
    assertThat(gaps()).as(said()).contains("b == 6 true").doesNotContain("a == 5 true");

    fillGap("--record-calls", "off", "--out", results().resolve("off").toString());
    assertThat(Files.readString(results().resolve("off/project.json"))).contains("a == 5");
  }

  @Test
  @InTier(Tier.ALL)
  void recordingLeavesTheProjectsTestsAsTheyAre() throws IOException {
    write(
        "odd.c",
        LOCK
            + """
            #include <setjmp.h>
            struct pair { int *left, *right; };
            extern int never_defined;
            int *first(struct pair *pair);
            int wild(struct pair *p, const char *text, int read) { return read ? *p->left + *text : 0; }
            int jump(jmp_buf to, int now) { if (now) longjmp(to, 1); return 0; }
            int dead(int x) { if (0) return never_defined; return x > 1 ? 1 : 0; }
            long loop(long n, long sum) { if (n == 0) return sum; return loop(n - 1, sum ^ n); }
            int literal(int x) { return *first(&(struct pair){&(int){7}, 0}) == x ? 1 : 0; }
            """);
    write(
        "odd_test.c",
        """
        #include <errno.h>
        #include <pthread.h>
        #include <setjmp.h>
        #include <stdlib.h>
        #include <sys/mman.h>
        #include <sys/wait.h>
        #include <unistd.h>
        struct pair { int *left, *right; };
        int wild(struct pair *, const char *, int), jump(jmp_buf, int), dead(int), literal(int);
        int turn(long long, int, int);
        long loop(long, long);
        int *first(struct pair *pair) { return pair->left; }
        static void *work(void *unused) {
          for (int i = 0; i < 100000; i++) if (dead(i) != (i > 1)) abort();
          return 0;
        }
        int main(void) {
          char *page = mmap(0, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
          struct pair *freed = malloc(sizeof *freed), odd = {(int *)page, (int *)-8};
          free(freed);
          errno = 42;
          if (wild(freed, page, 0) || wild(&odd, (char *)0x7000000, 0) || errno != 42) return 1;
          jmp_buf back;
          for (volatile int i = 0; i < 40; i++) if (!setjmp(back)) jump(back, 1);
          pthread_t threads[3];
          for (int i = 0; i < 3; i++) pthread_create(&threads[i], 0, work, 0);
          for (int i = 0; i < 3; i++) pthread_join(threads[i], 0);
          int status = 1;
          if (fork() == 0) _exit(!literal(7) || !turn(KEY, 0, 0));
          wait(&status);
          return status || loop(3000000, 0) != 3000000 || dup(2) != 3;
        }
        """);
    write(
        "Makefile",
        """
        test:
        \t$(CC) -O2 -pthread -DKEY=0x1122334455667788 -o plain_test *.c && ./plain_test
        \t$(CC) -O2 -pthread -DKEY=0x2233445566778899 -fsanitize=address -o asan_test *.c
        \t./asan_test
        """);

    fillGap();

    assertThat(said()).contains("2 existing tests passed");
    assertThat(gaps()).doesNotContain("a == 5 true", "b == 6 true");
  }

  @Test
  @InTier(Tier.ALL)
  void cppFunctionsGetTheirNumbersStringsAndPlainStructures() throws IOException {
    write(
        "door.hpp",
        """
        #include <string_view>
        struct Card { long long number; int floor; };
        struct Door { int open(std::string_view name, const Card &card, long long pin) const; };
        constexpr int larger(int a, int b) { return a > b ? a : b; }
        """);
    write(
        "door.cpp",
        "#include \"door.hpp\"\n"
            + HASH
            + """
            int Door::open(std::string_view name, const Card &card, long long pin) const {
              unsigned long long h = 0;
              for (char c : name) h = h * 131 + c;
              if (mix(h) + mix(card.number) + mix(pin) != 0x%xull) return -1;
              return card.floor == 13 ? 1 : 0;
            }
            """
                .formatted(mix("caretaker") + mix(987654321987L) + mix(1357924680L)));
    write(
        "door_test.cpp",
        """
        #include "door.hpp"
        static_assert(larger(1, 2) == 2);
        int main() { return Door().open({"caretakers", 9}, {987654321987, 2}, 1357924680); }
        """);
    write("Makefile", "test:\n\t$(CXX) -std=c++17 -o door_test *.cpp && ./door_test\n");

    fillGap();

    assertThat(gaps()).as(said()).doesNotContain("card.floor == 13 true");
    assertThat(suiteText("test_door.cpp")).contains("\"caretaker\"", "987654321987");
  }

  private static long mix(String text) {
    return mix(text.chars().asLongStream().reduce(0, (hash, c) -> hash * 131 + c));
  }

  private static long mix(long value) {
    long h = (value ^ (value >>> 29)) * (value | 1) + 77;
    h = (h ^ (h >>> 31)) * (h | 1) + 78;
    return (h ^ (h >>> 27)) * (h | 1) + 79;
  }
}
