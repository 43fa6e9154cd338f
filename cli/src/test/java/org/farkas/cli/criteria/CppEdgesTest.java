package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.criteria.catalog.UnconstrainedEdgesCriterion;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.model.Decision;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.junit.jupiter.api.Test;

/** The unconstrained edges of C++ functions. */
class CppEdgesTest extends CppFixture {
  private static final String FUNCTIONS =
      """
      void outside(int);
      void quiet(int) noexcept;
      namespace a { [[noreturn]] void fail(); }
      namespace b { void fail() noexcept; }
      static void plain(int) {}
      static void check(int n) { if (n == 7) throw n; }
      struct Shape { virtual void draw() {} void move() {} };
      struct Sum { int value; Sum(int a, int b) : value(a ? (b ? 1 : 2) : 3) {} };
      enum class Mode { off, on };

      int grade(int a, int b) { if (a > 0) { if (b > 0) return 2; return 1; } return 0; }
      void returns(int n, Shape &s) { while (n--) { quiet(n); plain(n); s.move(); } }
      void calls_stub(int n) { while (n--) outside(n); }
      void calls_thrower(int n) { while (n--) check(n); }
      void calls_virtual(int n, Shape &s) { while (n--) s.draw(); }
      void allocates(int n) { while (n--) delete new int; }
      template <class T> void generic(int n, T t) { while (n--) ++t; }
      int throws(int a, int b) { if (a) throw 1; return b ? 1 : 2; }
      int namesakes(int x, int y, int z) { if (x) a::fail(); if (y) b::fail(); return z ? 1 : 2; }
      int handles(int a, int b) {
        try { outside(0); if (a) throw 1; } catch (int) { if (b) return 1; }
        return 0;
      }
      int ranges(int (&all)[3], int a) {
        if (a) for (int each : all) { if (each) break; }
        return 0;
      }
      int declares(int *p, int b) {
        if (int *q = p) { if (int c = b + *q; c > 1) return 2; }
        return 0;
      }
      int modes(Mode m, int b) {
        switch (int c = b; m) { case Mode::on: if (c) return 1; break; default: break; }
        return 0;
      }
      int compiled(int a, int b, int c) {
        if (a) { if constexpr (sizeof(int) == 1) { if (b) return 1; } }
        else if constexpr (sizeof(int) > 1) { if (c) return 2; }
        return 0;
      }
      int lambda(int a, int b) {
        auto inner = [](int x, int y) { if (x) return y ? 1 : 2; return 0; };
        while (a) { if (b) return inner(a, b); a--; }
        return 0;
      }
      int jumps(int a, int b) { if (a) { asm goto("" :::: out); if (b) return 1; } out: return 0; }
      """;

  private Program program;

  private List<String> targets(String function) {
    return new UnconstrainedEdgesCriterion()
        .targets(program.source(), Set.of(function)).stream()
            .map(target -> target.text() + " " + target.outcome())
            .toList();
  }

  @Test
  void targetsFollowTheControlFlow() throws IOException {
    MarkRequest marks = new MarkRequest(Set.of(Decision.Kind.ENTRY));
    program =
        ClangFrontEnd.load(
            source(FUNCTIONS), List.of(), List.of(), marks, EntryRequest.DIRECT, folder);

    assertThat(targets("grade")).containsExactly("a > 0 false", "b > 0 true", "b > 0 false");
    assertThat(targets("plain")).containsExactly("plain entered");
    assertThat(targets("Sum_Sum")).containsExactly("a false", "b true", "b false");
    assertThat(targets("returns")).containsExactly("n-- true");
    assertThat(List.of("calls_stub", "calls_thrower", "calls_virtual", "allocates", "generic"))
        .allSatisfy(each -> assertThat(targets(each)).containsExactly("n-- true", "n-- false"));
    assertThat(targets("throws")).containsExactly("a true", "b true", "b false");
    assertThat(targets("namesakes"))
        .containsExactly("x true", "y true", "y false", "z true", "z false");
    assertThat(targets("handles")).containsExactly("a true", "a false", "b true", "b false");
    assertThat(targets("ranges")).containsExactly("a false", "each true", "each false");
    assertThat(targets("declares")).containsExactly("q false", "c > 1 true", "c > 1 false");
    assertThat(targets("modes")).containsExactly("c true", "c false", "default taken");
    assertThat(targets("compiled"))
        .containsExactly("compiled entered", "a true", "a false", "c true", "c false");
    assertThat(targets("lambda"))
        .containsExactly("x false", "y true", "y false", "a false", "b true", "b false");
    assertThat(targets("jumps"))
        .containsExactly("jumps entered", "a true", "a false", "b true", "b false");
    assertThat(program.notes())
        .singleElement()
        .asString()
        .contains("jumps has no control-flow graph, because it uses asm goto");
  }
}
