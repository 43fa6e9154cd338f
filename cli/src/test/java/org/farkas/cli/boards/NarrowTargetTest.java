package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.replay.build.NarrowTarget;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs for 32-bit x86 ({@code -m32}), on machines that run them. */
class NarrowTargetTest extends CommandLineFixture {
  private List<String> notCoveredWith32Bits(String text, String... options) throws IOException {
    try {
      NarrowTarget.requireRunnable(List.of("-m32"), folder);
    } catch (DiagnosticException e) {
      Tools.require(false, "gcc-multilib (" + e.getMessage() + ")");
    }
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--", "-m32", "-I", "../c/suite/src/test/resources/unity"));
    List<String> left = notCoveredIn(text, all.toArray(String[]::new));
    assertThat(said()).doesNotContain("mismatch");
    return left;
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded"})
  @Sampled(every = 2)
  void numbersAndAddressesHave32Bits(String strategy) throws IOException {
    assertThat(
            notCoveredWith32Bits(
                """
                #include <stdint.h>
                int large(unsigned long n) { if (n > 0xffffffffull) return 1; return n + 70000 == 5 ? 2 : 0; }
                int wraps(unsigned a, unsigned b) {
                  char v[2] = {1, 2};
                  if (a != 0x80000000u || b != 0x80000001u) return 0;
                  char *p = (char *)((uintptr_t)v + a + b);
                  return p == v + 1 && *p == 2;
                }
                int high(unsigned n) {
                  union { void *p; unsigned n; } u = {(void *)0xfffffff0u};
                  return u.n == n && u.n == 0xfffffff0u;
                }
                int registers(int i) {
                  if (*(volatile uint32_t *)0x40001000 == 77) return 1;
                  if (*(volatile uint32_t *)0xe000e010 == 4711) return 2;
                  return *(volatile uint32_t *)(0xe000e100 + 4 * (i & 1)) == 99 ? 3 : 0;
                }
                """,
                "--strategy",
                strategy))
        .containsExactly(
            "high: u.n == 0xfffffff0u false infeasible",
            "large: n > 0xffffffffull true infeasible",
            "wraps: p == v + 1 false infeasible",
            "wraps: *p == 2 false infeasible");
  }

  @Test
  @InTier(Tier.ALL)
  void testsWithPointersAndCallsAreDeliveredAndReplayed() throws IOException {
    assertThat(
            notCoveredWith32Bits(
                """
                #include <stdio.h>
                #include <stdlib.h>
                struct node { struct node *next; long long key; char *name; };
                struct pair { double weight; int *count; };
                _Thread_local int calls;
                long long fetch(int id, struct node **to);
                struct node *second(struct node *n) { calls = 1; return n && n->next && n->next->key == 1LL << 40 ? n->next : 0; }
                struct pair heavier(struct pair p, float by) { if (p.count && *p.count == 9) p.weight = p.weight * by + 0.1; return p; }
                void *fetched(int id) { return fetch(id, 0) == -5 ? malloc(3) : (void *)-1; }
                int printed(void) {
                  char text[32];
                  int n;
                  return scanf("%d", &n) == 1 && snprintf(text, 32, "%lld%s%d", 1LL, "-", n) == 5;
                }
                """))
        .isEmpty();
    assertThat(suite("heavier")).contains("-m32", "-msse2 -mfpmath=sse");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  void suitesForUnityNeedNo64BitAssertions() throws IOException {
    String text =
        "unsigned seen;\nlong long f(int x) { seen = x; return x > 3 ? 1LL << 40 : -1; }\n";
    assertThat(notCoveredWith32Bits(text, "--framework", "unity")).isEmpty();
    assertThat(said()).doesNotContain("not installed");
  }

  @Test
  void aMachineWithoutTheLibrarySaysSo() throws IOException {
    String text = "#include <stdlib.h>\nint f(int x) { return abs(x); }\n";
    assertThat(generate(text, "--all", "--", "-m32", "--sysroot=" + folder)).isEqualTo(2);
    assertThat(said()).contains("32-bit x86 can't be built", "[foreign-target]");
  }

  @Test
  void verdictsSayThatNoSignallingNanIsReturned() throws IOException {
    notCoveredWith32Bits(
        """
        static float same(float x) { return x; }
        int changed(unsigned n) {
          union { unsigned n; float f; } u = {n};
          u.f = same(u.f);
          return u.n != n && n > 0;
        }
        """);
    assertThat(result("changed").toString()).contains("no function returns a signalling NaN");
  }
}
