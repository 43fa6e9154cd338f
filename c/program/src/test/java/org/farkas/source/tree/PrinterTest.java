package org.farkas.source.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.junit.jupiter.api.Test;

class PrinterTest {
  private static final Printer PLAIN = new Printer(code -> code.replace("::", ""), true);
  private static final Name P = new Name("p");

  private static Expression method(Expression object, String name, Expression... arguments) {
    return new Call(new Member(object, name), List.of(arguments));
  }

  @Test
  void printsEachKindOfStatement() {
    List<Statement> body =
        List.of(
            new Statement.Declaration(new Text("::Pump *"), "p", new Text(" = {}")),
            new Statement.Assignment(new Member(new Pointee(P), "low"), new Text("1")),
            new Statement.Fill(new Name("::table"), List.of("3", "4")),
            new Statement.Block(List.of(new Statement.Evaluation(method(P, "run"), true))),
            new Statement.Check("EXPECT_TRUE", List.of(new NotNull(P))),
            Statement.line("NOTE(100%s)"));

    assertThat(PLAIN.body(body))
        .isEqualTo(
            """
              Pump *p = {};
              p->low = 1;
              FARKAS_FILL(table, 3, 4);
              {
                (void)p.run();
              }
              EXPECT_TRUE((p != nullptr));
              NOTE(100%s)
            """);
  }

  @Test
  void onlyThePlainPrinterUsesArrowsAndOperators() {
    Expression value =
        method(
            method(Expression.form("%s.rows()", new Pointee(P)), "operator[]", new Text("2")),
            "operator()",
            P);

    assertThat(PLAIN.print(value)).isEqualTo("p->rows()[2](p)");
    assertThat(value.text()).isEqualTo("(*p).rows().operator[](2).operator()(p)");
  }

  @Test
  void allPrintersBreakALongListAtTheSameValues() {
    Expression list =
        Expression.wrapped("{", Expression.texts(Collections.nCopies(12, "::a::bcd")), "}");

    assertThat(list.text().lines()).hasSize(2);
    assertThat(PLAIN.print(list)).isEqualTo(list.text().replace("::", ""));
  }
}
