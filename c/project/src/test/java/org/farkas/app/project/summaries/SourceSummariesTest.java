package org.farkas.app.project.summaries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.app.project.callees.ProjectCode;
import org.farkas.app.project.callees.StubbedCallees;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.SetsErrno;
import org.farkas.source.stubs.StubSummary.SetsOnly;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One small project, whose file {@code user.c} uses every function of the others. */
@InTier(Tier.GATE)
class SourceSummariesTest {
  private static final String HEADER =
      """
      #include <stddef.h>
      #define API(name) lib_##name
      struct arena { char *base; size_t used, size; };
      struct msg { unsigned char *at; unsigned char head[8], bytes[256]; };
      struct hooks { int tag; void *(*take)(size_t); void (*give)(void *); };
      extern struct hooks hooks;
      void fatal(const char *why), serve(void), put(int tag, void *p), rewind_msg(struct msg *m);
      void *xmalloc(size_t n), *get(int tag, size_t n), *zeros(size_t count, size_t size);
      void *grow(void *p, size_t n), *bump(struct arena *a, size_t n), *copy(void *p, size_t n);
      void *rows(size_t n);
      struct msg *msg_new(size_t extra);
      int API(status)(int x), length(int x), parse(char *text, int *out), forward(int *out);
      int skip(const char **cursor), unknown(int x), broken(void);
      unsigned char code(int x);
      const char *after(const char *text), *name(int x);
      """;

  private static final String MEMORY =
      """
      #include <stdlib.h>
      #include <string.h>
      #include "lib.h"
      struct hooks hooks = {1, malloc, free};
      void fatal(const char *why) { abort(); }
      void *xmalloc(size_t n) { void *p = hooks.take(n ? n : 1); if (!p) fatal("full"); return p; }
      void *get(int tag, size_t n) { long *p = malloc(n + 16); if (!p) return 0; *p = tag; return p + 2; }
      void put(int tag, void *p) { if (p) free((long *)p - 2); }
      void *grow(void *p, size_t n) { return p ? realloc(p, n) : malloc(n); }
      void *copy(void *p, size_t n) { void *q = malloc(n); if (q) memcpy(q, p, n); return q; }
      void *rows(size_t n) { return malloc(n * 24); }
      void *bump(struct arena *a, size_t n) {
        n = (n + 7) & ~(size_t)7;
        if (n > a->size - a->used) return 0;
        void *p = a->base + a->used;
        a->used += n;
        return p;
      }
      """;

  private static final String OTHERS =
      """
      #include <errno.h>
      #include <string.h>
      #include "lib.h"
      void *zeros(size_t count, size_t size) { void *p = xmalloc(count * size); memset(p, 0, count * size); return p; }
      void rewind_msg(struct msg *m) { m->at = m->bytes + 2; }
      struct msg *msg_new(size_t extra) { struct msg *m = xmalloc(sizeof *m + extra); rewind_msg(m); return m; }
      int length(int x) { int n = 1; while (x > 255) { x >>= 8; n += 1; } return x < 0 ? -1 : n; }
      int unknown(int x) { return x - 1; }
      void serve(void) { for (;;) { if (length(1)) unknown(1); if (length(2)) unknown(2); if (length(3)) unknown(3); } }
      unsigned char code(int x) { if (x) return 200; return 0; }
      int parse(char *text, int *out) { if (*text < '0') { errno = EINVAL; return -1; } if (out) *out = *text; return 0; }
      int forward(int *out) { return parse("1", out); }
      int skip(const char **cursor) { while (**cursor == ' ') ++*cursor; return 0; }
      const char *after(const char *text) { const char *p = strchr(text, ','); return p ? p + 1 : 0; }
      const char *name(int x) { return x ? "on" : "off"; }
      """;

  private static StubSummaries found;

  @BeforeAll
  static void summarise(@TempDir Path root) throws IOException {
    Map<String, String> files =
        Map.of(
            "memory",
            MEMORY,
            "others",
            OTHERS,
            "macro",
            "#include \"lib.h\"\nint API(status)(int x) { return x > 3 ? -2 : x == 1; }\n",
            "broken",
            "int broken(void) { return missing; }\n");
    Files.writeString(root.resolve("lib.h"), HEADER);
    List<ModuleSource> sources = new ArrayList<>();
    for (String name : new TreeSet<>(files.keySet())) {
      Files.writeString(root.resolve(name + ".c"), files.get(name));
      sources.add(new ModuleSource(name, Path.of(name + ".c"), List.of()));
    }
    Path user =
        Files.writeString(
            root.resolve("user.c"),
            """
            #include "lib.h"
            void *used[] = {fatal, serve, put, rewind_msg, xmalloc, get, zeros, grow, bump, copy, rows,
                msg_new, lib_status, length, parse, forward, skip, unknown, broken, code, after, name};
            void *f(void) { return hooks.take(1); }
            """);
    Program program = ClangFrontEnd.load(user, List.of(), root);
    try (ProjectCode code = new ProjectCode(root, sources, 2)) {
      StubbedCallees stubbed = new StubbedCallees(code, Path.of("user.c"), program);
      found = SourceSummaries.of(program, stubbed, StubSummaries.NONE);
    }
  }

  private static List<Fact> of(String name) {
    return found.of(name).facts().stream().filter(it -> !(it instanceof SetsOnly)).toList();
  }

  @Test
  void onlyAFunctionWithSourceIsKnownToSetNoVariable() {
    assertThat(found.of("code").facts()).contains(new SetsOnly(List.of()));
    assertThat(found.of("broken").facts()).isEmpty();
  }

  @Test
  void wrappersAndArenasAllocate() {
    assertThat(of("xmalloc")).contains(new Allocates(0, ABSENT, ABSENT, false), new NeverNull());
    assertThat(of("get")).containsExactly(new Allocates(1, ABSENT, ABSENT, false));
    assertThat(of("zeros")).contains(new Allocates(1, 0, ABSENT, true));
    assertThat(of("grow")).containsExactly(new Allocates(1, ABSENT, 0, false));
    assertThat(of("bump")).containsExactly(new Allocates(1, ABSENT, ABSENT, false));
    assertThat(of("put")).containsExactly(new Releases(1));
  }

  @Test
  void functionPointersDoWhatTheirInitialValuesDo() {
    assertThat(of("take")).containsExactly(new Allocates(0, ABSENT, ABSENT, false));
    assertThat(of("give")).containsExactly(new Releases(0));
  }

  @Test
  void aFunctionThatFillsOrScalesItsBlockIsNoAllocator() {
    assertThat(Stream.of("copy", "rows", "msg_new").flatMap(name -> of(name).stream()))
        .noneMatch(Allocates.class::isInstance);
  }

  @Test
  void resultsAreConstantsOrHaveALowerBound() {
    assertThat(of("lib_status")).containsExactly(new ReturnsOneOf(List.of(-2L, 0L, 1L)));
    assertThat(of("code")).containsExactly(new ReturnsOneOf(List.of(0L, 200L)));
    assertThat(of("length")).containsExactly(new ReturnsRange(-1, ABSENT));
    assertThat(of("name")).containsExactly(new NeverNull());
    assertThat(of("unknown")).isEmpty();
    assertThat(of("broken")).isEmpty();
  }

  @Test
  void anErrorHandlerDoesNotReturnButAMainLoopIsNone() {
    assertThat(of("fatal")).containsExactly(new FailsAssertion());
    assertThat(of("serve")).isEmpty();
  }

  @Test
  void outputsAreWrittenOnSuccess() {
    Succeeds success = new Succeeds(Success.NOT_NEGATIVE);
    assertThat(of("parse"))
        .contains(new OnlyReads(0), new WritesOutput(1), success, new SetsErrno());
    assertThat(of("forward")).contains(new WritesOutput(0), success, new SetsErrno());
  }

  @Test
  void pointersStayInTheirBuffers() {
    assertThat(of("skip")).contains(new PointsInto(0, 0));
    assertThat(of("after")).containsExactly(new PointsInto(RESULT, 0));
    assertThat(of("rewind_msg")).containsExactly(new PointsIntoItself(0, "at", "bytes"));
    assertThat(of("msg_new")).contains(new PointsIntoItself(RESULT, "at", "bytes"));
  }
}
