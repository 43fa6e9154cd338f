package org.farkas.cli.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Clang's built-in functions that become intrinsics without a meaning of their own in the IR. */
class BuiltinsTest extends CommandLineFixture {
  /** A switch puts its operand into the trace, where the machine's must equal the native one. */
  @Test
  @InTier(Tier.ALL)
  void theyGiveWhatTheNativeProgramComputes() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <limits.h>
                #include <math.h>
                typedef int ints __attribute__((vector_size(16)));
                typedef float floats __attribute__((vector_size(16)));
                static void whole(long long n) { switch (n) { case 1: break; } }
                static void real(double d) { union { double d; long long n; } u = {d}; whole(d != d ? 1 : u.n); }
                static const int I[] = {0, 1, -1, 7, INT_MAX, INT_MIN};
                static const double D[] = {0.0, -0.0, 1.1, -2.5, INFINITY, NAN};
                int all(int last) {
                  for (int k = 0; k < 36; k++) {
                    int i = I[k / 6], j = I[k % 6], e = 0;
                    double a = D[k / 6], b = D[k % 6];
                    whole(__builtin_elementwise_add_sat(i, j));
                    whole(__builtin_elementwise_sub_sat(i, j));
                    whole(__builtin_elementwise_add_sat((unsigned)i, (unsigned)j));
                    whole(__builtin_elementwise_sub_sat((unsigned)i, (unsigned)j));
                    real(__builtin_elementwise_maximum(a, b));
                    real(__builtin_elementwise_minimum(a, b));
                    real(__builtin_canonicalize(a));
                    real(__builtin_powi(a, j));
                    real(__builtin_powi(a, -13));
                    real(__builtin_frexp(a, &e));
                    real(__builtin_ldexp(b, e));
                    whole(__builtin_lround(a));
                    ints v = {i, j, 3, 4}, w = __builtin_shufflevector(v, v ^ 5, 1, 4, 7, 2);
                    whole(__builtin_reduce_xor(w));
                    whole(__builtin_reduce_add(v < w));
                    whole(__builtin_reduce_max(__builtin_elementwise_sub_sat(v, w)));
                    real(__builtin_reduce_min(__builtin_convertvector(w, floats) / 3));
                    _Alignas(8) char bytes[48];
                    whole(__builtin_align_down(bytes + k, 8) - bytes);
                    whole(__builtin_flt_rounds());
                    __builtin_ia32_pause();
                  }
                  return __builtin_elementwise_add_sat(last, 1000) == 123456 ? 1 : 0;
                }
                """,
                "--", "-fno-math-errno"))
        .as(said())
        .isEmpty();
    assertThat(said()).doesNotContain("mismatch");
  }
}
