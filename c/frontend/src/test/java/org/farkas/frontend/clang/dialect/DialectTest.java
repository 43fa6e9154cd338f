package org.farkas.frontend.clang.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.ir.Barrier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DialectTest {
  private static String forArm(String text) {
    return new Dialect(CrossTarget.of(List.of("-mthumb"))).rewritten(Path.of("a.c"), text);
  }

  private static Dialect afterErrors(String text) {
    Dialect dialect = new Dialect(Optional.empty());
    dialect.learn(text, Set.of(), "expected ';'");
    return dialect;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { __asm volatile ("cpsid i" ::: "memory"); }  | { (BARRIER); }
          { asm("wfi"); }                               | { (farkas_asm_call()); }
          { asm("mrs %0, ipsr" : "=r"(n)); }            | { (BARRIER, (n) = (__typeof__(n))farkas_asm_result()); }
          { asm("clz %0, %1" : "=r"(n) : "r"(x + 1)); } | { ((n) = farkas_asm_clz(x + 1)); }
          { asm("str %0, [%1]" :: "r"(x), "r"(p)); }    | { __asm__ __volatile__("ud2" :: "g"(x), "g"(p) : "memory"); }
          { asm("dsb\\n bx lr"); }                      | { __asm__("ud2"); }
          { asm("mov %0, %1" : "=r"(n) : "r"(x)); }     | { __asm__ __volatile__("ud2" : "=rm"(n) : "g"(x) : "memory"); }
          { asm("svc 1" :: "r"(p) : "memory"); }        | { __asm__ __volatile__("ud2" :: "g"(p) : "memory"); }
          { asm volatile("" ::: "memory"); }            | { asm volatile("" ::: "memory"); }
          int f(void) asm("g");                         | int f(void) asm("g");
          """)
  void assemblyBecomesCOnlyIfItsEffectsAreKnown(String text, String expected) {
    assertThat(forArm(text).replace(" ", ""))
        .isEqualTo(expected.replace("BARRIER", Barrier.IN_C).replace(" ", ""));
  }

  @Test
  void linesStayInPlaceWithinMacros() {
    assertThat(forArm("#define F() asm(\"dsb\\n\" \\\n \"isb\"); \\\n g()\nint x;\n").lines())
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("#define F() (" + Barrier.IN_C + ")  \\"),
            line -> assertThat(line.strip()).isEqualTo("; \\"),
            line -> assertThat(line).isEqualTo(" g()"),
            line -> assertThat(line).isEqualTo("int x;"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          char a @ 0x25, b[2] @ (BASE + 1); /* me@x */  | char a, b[2]; /* me@x */
          const int id @ ".id" = 7; const int c @ 0x80; | const int id = 7; int c;
          void f(void) @ "RAM" { g("a @ 1"); }          | void f(void) { g("a @ 1"); }
          typedef __packed struct { int a; } T;         | typedef struct __packed { int a; } T;
          sfr P1 = 0x90; sbit LED = P1^0;               | sfr P1; sbit LED;
          void f(void) interrupt 1 using 2 {}           | void f(void) {}
          union { char P; struct { int a:1; } B; } @ 0x25; int f() { return P + B.a + s.P; } | union { char P; struct { int a:1; } B; } at_0x25; int f() { return at_0x25.P + at_0x25.B.a + s.P; }
          int interrupt; __attribute__((interrupt("IRQ"), used)) void f(); | int interrupt; __attribute__((, used)) void f();
          """)
  void vendorSyntaxIsRewritten(String text, String expected) {
    assertThat(afterErrors(text).rewritten(Path.of("a.c"), text).replace(" ", ""))
        .isEqualTo(expected.replace(" ", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data *p;",
        "const data x;",
        "typedef int code; code int_value;",
        "int f(int far) { return far * 2; }",
        "struct bit b;",
        "int f(void) { int __task = 1; }"
      })
  void namesAreNoKeywords(String text) {
    assertThat(afterErrors(text).flags()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "char a @ 0x25; char b @ 0x25;",
        "unsigned char xdata buffer[4];",
        "int a @ 0x2000; int f(void) { return *(int *)0x2000; }",
        "sbit LED = P1^0;"
      })
  void someDialectsGetNoProofs(String text) {
    assertThat(afterErrors(text).proofObstacle()).isPresent();
  }

  @Test
  void aPointerFarFromAPlacedVariableKeepsItsProofs() {
    String text = "int a @ 0x2000; int f(void) { return *(int *)0x40000000; }";
    assertThat(afterErrors(text).proofObstacle()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          __fast void f(void) {}   | unknown type name '__fast'               | -- -D__fast=
          int PAGED counter;       | expected ';' after top level declarator  | -- -DPAGED=
          void f(void) __bank(2) { | expected function body                   | -- '-D__bank(...)='
          handle_t h;              | unknown type name 'handle_t'             |
          int x = 1                | expected ';' after top level declarator  |
          """)
  void anUnknownKeywordGetsAHint(String line, String message, String hint) {
    Diagnostic error =
        new Diagnostic(Category.USER, "compile-error", new SourceSpan("a.c", 1, 1), message, "");
    assertThat(KeywordHint.added(error, line).advice().replaceFirst(".*: ", ""))
        .isEqualTo(hint == null ? "" : hint);
  }
}
