package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.replay.build.NarrowTarget;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tools;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proofs about 32-bit programs: each is confirmed, and its opposite is not. */
class NarrowCertifyTest extends CertifyFixture {
  private static final String TEXT =
      """
      #include <stdarg.h>
      #include <stdint.h>
      struct pair { int *first, *second; };
      int loop(int n) {
        int i = 0, j = 0;
        while (i < n) { i++; j++; }
        return i != j ? 1 : 0;
      }
      int before(unsigned i) {
        union { uint32_t words[2]; uint8_t bytes[8]; } u = {{0, 0}};
        uint8_t *p = u.bytes + 6;
        p[-1] = (uint8_t)i;
        return u.words[1] > 0xff00 ? 1 : 0;
      }
      int copied(int x) {
        int y = x;
        struct pair p = {&x, &y}, q = p;
        return *q.first != *q.second ? 1 : 0;
      }
      static int second(int n, ...) {
        va_list list;
        va_start(list, n);
        (void)va_arg(list, long long);
        int result = va_arg(list, int);
        va_end(list);
        return result;
      }
      int passed(int x) { return second(2, 1LL, x) != x ? 1 : 0; }
      int device(unsigned x) {
        *(volatile uint32_t *)0xe000e010 = x & 7;
        return *(volatile uint32_t *)0xe000e010 > 7 ? 1 : 0;
      }
      """;

  @ParameterizedTest
  @CsvSource({
    "loop, refine",
    "loop, invariants",
    "before, refine",
    "before, bounded",
    "copied, explore",
    "passed, explore",
    "device, bounded"
  })
  @Sampled(every = 4)
  void theCheckerConfirmsOnlyTheTrueClaim(String function, String strategy) throws IOException {
    try {
      NarrowTarget.requireRunnable(List.of("-m32"), folder);
    } catch (DiagnosticException e) {
      Tools.require(false, "gcc-multilib (" + e.getMessage() + ")");
    }
    String masked = "--assume=no-interrupts(device)=they are masked";
    generated(TEXT, function, "--strategy", strategy, masked, "--", "-m32");
    assertThat(notCovered(result(function))).singleElement().asString().endsWith("true infeasible");
    assertThat(certify()).as(said()).isZero();
    edit(CertifyFixture::turn);
    assertThat(certify()).as(said()).isNotZero();
  }
}
