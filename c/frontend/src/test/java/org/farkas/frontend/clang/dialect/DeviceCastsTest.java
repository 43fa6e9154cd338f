package org.farkas.frontend.clang.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case is the edited text, with « and » around the operands that are redirected. */
class DeviceCastsTest {
  private static final String TYPES = "typedef struct { int a; } volatile *Port;";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#define UART ((UART_TypeDef *)«UART_BASE»)",
        "#define UART (UART_TypeDef *)«0x4000u»\nint x;",
        "#define REG(a) (*(volatile uint32_t * const)«(a)»)",
        "#define GPIO(n) ((Port)«GPIO##n##_BASE»)",
        "x = *(int *)«bases[i].port->base» + 4;",
        "return (int *)«(uintptr_t)base(1, (char *)«y»)» + 1;",
        "x = (int (*)[4])«*table++»;",
        "x = (char *)(void *)«0x4000»;",
        "x = (char *)&y, z = (char *)0, w = (int *)\"a\";",
        "n = sizeof(char *) * count + (a * b) * c;",
        "void (*hook)(char *) UNUSED; int f(char *) PURE;",
        "#define TYPE (char *)\nint x;",
        "/* (int *)a */ s = \"(int *)a\";"
      })
  void theOperandOfACastToAPointerIsRedirected(String edited) {
    String original = edited.replaceAll("[«»]", "");

    assertThat(new DeviceCasts(List.of(TYPES)).redirected(original))
        .isEqualTo(edited.replace("«", "FARKAS_DEVICE(").replace("»", ")"));
  }
}
