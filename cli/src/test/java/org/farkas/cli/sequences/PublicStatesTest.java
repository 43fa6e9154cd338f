package org.farkas.cli.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Tests build a structure with its module's public calls. */
class PublicStatesTest extends ProjectFixture {
  private static final String LIST =
      """
      #include <stdlib.h>
      #include "list.h"
      void list_init(struct list *l) { l->head = NULL; l->size = 0; }
      int list_add(struct list *l, int key) {
        struct node *n = malloc(sizeof *n);
        if (!n) return -1;
        n->key = key; n->next = l->head; l->head = n;
        return ++l->size;
      }
      void list_clear(struct list *l) {
        for (struct node *n; (n = l->head); free(n)) l->head = n->next;
        l->size = 0;
      }
      int list_oldest(const struct list *l) {
        if (l->size < 7) return -1;
        const struct node *n = l->head;
        for (int i = 1; i < l->size; i++) n = n->next;
        return n->key == 31337 ? 1 : 0;
      }
      """;

  private void list() throws Exception {
    file("list.c", LIST);
    file(
        "list.h",
"""
struct node { struct node *next; int key; };
struct list { struct node *head; int size; };
void list_init(struct list *l), list_clear(struct list *l);
int list_add(struct list *l, int key), list_oldest(const struct list *l);
""");
  }

  @Test
  void aLongListIsBuiltByCalls() throws Exception {
    list();
    assertThat(run("--strengthen=off", "--deterministic")).as(said()).isZero();
    assertThat(
            text("farkas-out/tests/test_list_library.c")
                + text("farkas-out/tests/test_list_library.h"))
        .contains("list_init(&list);", "31337", "list_clear(&list);")
        .doesNotContain(".size = ", ".head = ");
    assertThat(said()).doesNotContain("Faults found");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  void aChangeInsideAnAllocatedStructureIsReported() throws Exception {
    file(
        "s.c",
        """
        #include <stdlib.h>
        struct st { int n; };
        struct st *st_new(void) { return calloc(1, sizeof(struct st)); }
        void st_push(struct st *s) { s->n += 1; }
        """);
    assertThat(run("--strengthen=off", "--deterministic")).as(said()).isZero();
    edit("s.c", "+= 1", "+= 2");
    assertThat(run("--strengthen=off", "--deterministic")).as(said()).isOne();
    assertThat(said()).contains("Changed behaviour", "test_st_push");
  }

  @Test
  @InTier(Tier.ALL)
  void aSetUpCallMayReachWhatTheFunctionCannot() throws Exception {
    file(
        "s.h",
"""
struct st { int n; };
void st_init(struct st *), st_add(struct st *);
int st_full(struct st *);
""");
    file(
        "s.c",
        """
        #include "s.h"
        static void grow(struct st *s, int by) { if (by > 0) s->n++; }
        void st_init(struct st *s) { s->n = 0; }
        int st_full(struct st *s) { grow(s, 0); return s->n == 2 ? 1 : 0; }
        void st_add(struct st *s) { grow(s, 1); }
        """);
    assertThat(run("--strengthen=off", "--deterministic")).as(said()).isZero();
    assertThat(project().at("/targets/infeasible").asInt()).isZero();
    assertThat(text("farkas-out/tests/test_s_library.c")).contains("st_add(&st);");
  }

  @Test
  @InTier(Tier.ALL)
  void storedSequencesShowAnEditThatWouldChangeTheChoiceOfCalls() throws Exception {
    list();
    assertThat(run("--strengthen=off", "--deterministic")).as(said()).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();

    edit("list.c", "31337 ? 1 : 0", "31337 ? 2 : 0");
    file("list.c", text("list.c") + "void list_push(struct list *l) { list_add(l, 0); }\n");
    assertThat(run("--strengthen=off", "--deterministic")).as(said()).isNotZero();
    assertThat(project().findValues("changes").toString())
        .contains("list_oldest", "oldest=2", "oldest=1");
  }
}
