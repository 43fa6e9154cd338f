package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Example files reach what no search finds, and tests keep only the bytes that they need. */
@WithoutLibrarySearch
class SamplesTest extends ProjectFixture {
  private static final String KEY = "open-sesame-please";

  /** Only a word with the hash of the key lets {@code scan} return 1. */
  private static final String SCANNER =
      """
      #include <stdio.h>
      #include <string.h>
      static int step(unsigned *hash, int c) {
        *hash = c == ' ' ? 2166136261u : (*hash ^ (unsigned char)c) * 16777619u;
        return *hash == 2735324167u;
      }
      static int scan(const char *at, size_t left) {
        unsigned hash = 2166136261u;
        while (left--) if (step(&hash, *at++)) return 1;
        return 0;
      }
      static int drain(FILE *in) {
        unsigned hash = 2166136261u;
        for (int c; (c = getc(in)) != EOF;) if (step(&hash, c)) return 1;
        return 0;
      }
      """;

  private static final String BUFFER =
      "int buffer(const void *data, size_t size) { if (scan(data, size)) return 1; return 0; }\n";

  private String samples(String text) throws IOException {
    return "--samples=" + file("samples/deep/one.txt", text).getParent().getParent();
  }

  private static String large() {
    return "lorem ipsum dolor ".repeat(600) + KEY + " sit magna\n".repeat(1_000);
  }

  private static void assertShrunk(String tests) {
    String characters = tests.replaceAll("[',\\s]", "");
    assertThat(characters).contains(KEY).doesNotContain("lorem", "magna");
  }

  @Override
  protected Path results() {
    return output();
  }

  @Test
  void aLargeSampleIsShrunkToWhatItsTestNeeds() throws IOException {
    Path source = file("a.c", SCANNER + BUFFER);
    Files.write(file("samples/binary", ""), new byte[] {0, -1, 0, 10});
    assertThat(run(source, "--function=buffer", samples(large()))).as(said()).isZero();
    assertShrunk(testsOf("buffer"));
    assertThat(testsOf("buffer")).containsPattern("buffer\\(data, 1[89]\\D");
  }

  @Test
  @InTier(Tier.ALL)
  void everyKindOfInputGetsTheSamples() throws IOException {
    Path source =
        file(
            "a.c",
            SCANNER
                + """
                struct cursor { int mode; const char *text; size_t length, offset; };
                struct frame { unsigned char size; char payload[64]; };
                int string(const char *s) { if (scan(s, strlen(s))) return 1; return 0; }
                int range(const char *first, const char *afterLast) {
                  if (scan(first, afterLast - first)) return 1; return 0; }
                int member(struct cursor *c) {
                  if (scan(c->text + c->offset, c->length - c->offset)) return 1; return 0; }
                int array(const struct frame *f) {
                  if (f->size <= 64 && scan(f->payload, f->size)) return 1; return 0; }
                int copy(const char *from, char *to, int fromSize, int toSize) {
                  if (fromSize < 0 || toSize < fromSize) return -1;
                  memcpy(to, from, fromSize);
                  if (scan(to, fromSize)) return 1; return 0; }
                int guarded(long magic, const char *s) {
                  if (magic * 3 + 1 == 370370371 && scan(s, strlen(s))) return 1; return 0; }
                int stream(FILE *in) { if (drain(in)) return 1; return 0; }
                int input(void) { if (drain(stdin)) return 1; return 0; }
                int named(const char *name) {
                  FILE *in = fopen(name, "r");
                  if (in && drain(in)) return 1; return 0; }
                """);
    file("samples/short.txt", "lorem " + KEY + " magna");
    run(source, "--all", "--scope=function", "--budget=2s", samples("lorem ipsum"));
    for (String each :
        List.of(
            "string", "range", "member", "array", "copy", "guarded", "stream", "input", "named")) {
      assertShrunk(testsOf(each));
    }
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aSampleThatStaysLongBecomesNoTest() throws IOException {
    String sample = "lorem ipsum ".repeat(500);
    Path source =
        file(
            "a.c",
            """
            int sum(const char *s) {
              unsigned hash = 0, length = 0;
              while (s[length]) hash = hash * 31 + s[length++];
              if (hash == %du) return 1;
              return 0;
            }
            """
                .formatted(Integer.toUnsignedLong(sample.hashCode())));
    assertThat(run(source, "--function=sum", "--budget=300ms", samples(sample)))
        .as(said())
        .isLessThan(2);
    assertThat(suite("sum")).doesNotContain("lorem");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void searchesGoOnFromASampleThatAddsNothingToTheExistingTests() throws IOException {
    file(
        "a.c",
        SCANNER.replaceFirst("(?s)static int drain.*", "")
            + """
            int both(const char *s, int code) {
              if (scan(s, strlen(s))) { if (code * 7 == 864199) return 2; return 1; }
              return 0; }
            """);
    file(
        "tests/main.c",
        """
        int both(const char *, int);
        int main(void) { return both("a b", 0) + both("%s", 0) != 1; }
        """
            .formatted(KEY));
    assertThat(run("--existing", "--run=cc a.c tests/main.c -o t && ./t", samples(large())))
        .as(said())
        .isZero();
    assertShrunk(text("farkas-out/tests/test_a.c"));
    assertThat(project().at("/files/0/tests").asInt()).isEqualTo(1);
  }

  @Test
  @InTier(Tier.ALL)
  void constructorsAndOperationsGetTheSamples() throws IOException {
    Path source =
        file(
            "a.c",
            SCANNER
                + """
                struct lexer { const char *text; size_t size; };
                void lexer_init(struct lexer *l, const char *s) { l->text = s; l->size = strlen(s); }
                int lexer_next(struct lexer *l) { if (scan(l->text, l->size)) return 1; return 0; }
                struct reader { char *held; size_t used; };
                void reader_init(struct reader *r) { r->held = 0; r->used = 0; }
                void reader_feed(struct reader *r, const char *s, size_t n) {
                  r->held = strndup(s, n); r->used = r->held ? strlen(r->held) : 0; }
                int reader_get(struct reader *r) { if (scan(r->held, r->used)) return 1; return 0; }
                """);
    assertThat(run(source, "--function=lexer_next", "--function=reader_get", samples(large())))
        .as(said())
        .isZero();
    assertShrunk(testsOf("lexer_next"));
    assertThat(testsOf("lexer_next")).doesNotContain(".text =");
    assertShrunk(testsOf("reader_get"));
    assertThat(testsOf("reader_get")).doesNotContain(".held =");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void cppStringsGetTheSamples() throws IOException {
    Path source =
        file(
            "a.cpp",
            "#include <string>\n#include <string_view>\n"
                + SCANNER
                + """
                int text(const std::string &s) { if (scan(s.data(), s.size())) return 1; return 0; }
                int view(std::string_view s) { if (scan(s.data(), s.size())) return 1; return 0; }
                """);
    run(
        source,
        "--function=text",
        "--function=view",
        "--budget=2s",
        "--framework=plain",
        samples(large()));
    String suite = text("farkas-out/tests/test_a.cpp");
    int view = suite.indexOf("void test_view");
    assertShrunk(suite.substring(0, view));
    assertShrunk(suite.substring(view));
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void changedSamplesAreSearchedAgain() throws IOException {
    file("a.c", SCANNER.replaceFirst("(?s)static int drain.*", "") + BUFFER);
    file("farkas.yaml", "budget: 300ms\nfiles: {a.c: {functions: {buffer: {samples: samples}}}}\n");
    samples("lorem ipsum");
    assertThat(run()).as(said()).isEqualTo(ZERO_WITH_GAPS);
    moveCheckout();
    run();
    assertThat(searched()).isEmpty();
    samples(large());
    assertThat(run()).as(said()).isZero();
    assertShrunk(text("farkas-out/tests/test_a.c"));
  }

  @Test
  @InTier(Tier.ALL)
  void javaGetsTheSamples() throws IOException {
    Path source =
        file(
            "A.java",
            "class A { static boolean opens(byte[] key) { return new String(key).hashCode() == %d; } }"
                .formatted(KEY.hashCode()));

    assertThat(run(source, "--budget=1s", samples(KEY))).as(said()).isZero();
    assertThat(output().resolve("A/tests/ATest.java")).content().contains(KEY);
  }

  @Test
  void aMissingFolderIsAnErrorAndAnEmptyOneAWarning() throws IOException {
    file("a.c", "int one(const char *s) { return 1; }\n");
    assertThat(run("--samples=" + folder.resolve("nowhere"))).isEqualTo(2);
    assertThat(errors.toString()).contains("[samples-missing]");
    assertThat(output().resolve("tests")).doesNotExist();
    assertThat(run(samples(""))).as(said()).isZero();
    assertThat(errors.toString()).containsOnlyOnce("contains no files");
  }
}
