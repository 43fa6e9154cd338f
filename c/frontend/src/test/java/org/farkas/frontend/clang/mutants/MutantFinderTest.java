package org.farkas.frontend.clang.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.model.Mutant;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantFinderTest {
  @TempDir Path folder;

  private Program load(String name, String text, boolean mutants) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    MarkRequest marks = new MarkRequest(Set.of(), Optional.empty(), mutants);
    return ClangFrontEnd.load(file, List.of(), List.of(), marks, EntryRequest.DIRECT, folder);
  }

  /** The mutants of a text, all of which must compile. */
  private List<String> mutants(String name, String text) throws IOException {
    Program program = load(name, text, true);
    String mutated = Files.readString(program.mutated().file());
    for (Mutant each : program.source().mutants()) {
      assertThat(mutated).as(each.toString()).contains("__farkas_mutant(" + each.id() + ")");
    }
    return program.source().mutants().stream().map(it -> it.text() + " " + it.change()).toList();
  }

  @Test
  void eachKindOfMistakeHasMutants() throws IOException {
    assertThat(
            mutants(
                "a.c",
                """
                #define LIMIT (1 << 3)
                void emit(int, int);
                int f(int a, int b, int *out) {
                  if (a < LIMIT && !b) emit(a, b);
                  *out |= a * b;
                  return -a;
                }
                """))
        .containsExactly(
            "a < LIMIT && !b replaced by a < LIMIT || !b",
            "a < LIMIT replaced by a <= LIMIT",
            "a < LIMIT replaced by a >= LIMIT",
            "LIMIT replaced by LIMIT + 1",
            "LIMIT replaced by LIMIT - 1",
            "!b replaced by b",
            "emit(a, b) deleted",
            "emit(a, b) replaced by emit(b, a)",
            "*out |= a * b deleted",
            "*out |= a * b replaced by *out &= a * b",
            "a * b replaced by a / b",
            "-a replaced by a");
  }

  @Test
  void swappedArgumentsThatBreakATemplateCostNoOtherMutant() throws IOException {
    Program program =
        load(
            "a.cpp",
            """
            template <class T> void clear(T &bits, int mask) { bits &= ~mask; }
            const int mask = 3;
            """
                + "\n".repeat(9)
                + "int f(int a, const int b) { clear(a, b); return a * mask; }",
            true);

    assertThat(program.source().mutants())
        .filteredOn(it -> it.function().equals("f") && !program.mutated().text().has(it))
        .extracting(Mutant::replacement)
        .containsExactly("clear(b, a)");
  }

  @Test
  void nestedListsThatLeaveElementsOutAreRead() throws IOException {
    String text = "int f(int i) { struct { int x[3]; } s = {{7}}; return s.x[i] * i; }";

    assertThat(mutants("a.c", text)).contains("s.x[i] * i replaced by s.x[i] / i");
  }

  @Test
  void descriptionsKeepTheGroupingAndOnlyLiveInitialisersHaveMutants() throws IOException {
    assertThat(
            mutants(
                "a.c",
                """
                int f(int a, int b, int c) {
                  int dead = 10, sum = 20, maybe = 30;
                  dead = a || b || c;
                  sum = sum + a;
                  if (b) { maybe = c; }
                  return dead + sum + maybe;
                }
                """))
        .contains(
            "a || b || c replaced by (a || b) && c",
            "sum = 20 replaced by sum = 21",
            "maybe = 30 replaced by maybe = 31")
        .noneMatch(each -> each.contains("10"));
  }

  @Test
  void idiomsAndCompileTimeCodeHaveNone() throws IOException {
    assertThat(
            mutants(
                "a.c",
                """
                #include <assert.h>
                #include <ctype.h>
                #include <stdlib.h>
                void *f(char *p, int n) {
                  static int table[2 + 1] = {1, 2};
                  char room[4];
                  assert(n > 0);
                  do { free(p); } while (0);
                  switch (n) { case 1: return NULL; case 2: return 0; }
                  if (isdigit(n)) return (void *)0x4000;
                  return malloc(sizeof room + 1);
                }
                """))
        .isEmpty();
  }

  @Test
  void theInstrumentedTextStaysTheSame() throws IOException {
    String text = "int f(int a) { return a > 1 ? a + 2 : 0; }\n";
    String without = Files.readString(load("a.c", text, false).instrumentedFile());

    assertThat(load("a.c", text, true).instrumentedFile()).hasContent(without);
  }

  @Test
  @InTier(Tier.ALL)
  void cppMutantsKeepTheirTypes() throws IOException {
    assertThat(
            mutants(
                "a.cpp",
                """
                enum class Mode { Off, On };
                constexpr int twice(int n) { return n * 2; }
                static_assert(twice(2) == 4);
                struct Box {
                  Box(int n) : n_(n + 1) {}
                  void add(int a, int b = 3) { unsigned char c[] = {7}; n_ += c[a] - b; }
                  Mode mode() const { return n_ ? Mode::On : Mode::Off; }
                  bool copy(Box &to) { to = *this; to.add(n_); return true; }
                  int n_;
                };
                """))
        .contains(
            "n + 1 replaced by n - 1",
            "{7} replaced by {8}",
            "Mode::On replaced by Mode::On + 1",
            "to = *this deleted",
            "true replaced by !true");
  }
}
