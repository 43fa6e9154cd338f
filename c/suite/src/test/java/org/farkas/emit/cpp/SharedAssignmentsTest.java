package org.farkas.emit.cpp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.source.tree.Expression.form;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Assignment;
import org.farkas.source.tree.Statement.Block;
import org.farkas.source.tree.Statement.Evaluation;
import org.farkas.source.tree.Statement.Fill;
import org.junit.jupiter.api.Test;

class SharedAssignmentsTest {
  private final SharedAssignments shared = new SharedAssignments();

  private static List<Statement> test(String name, int mode) {
    Name pump = new Name(name);
    return List.of(
        new Assignment(new Member(pump, "mode"), new Text(Integer.toString(mode))),
        new Assignment(new Member(pump, "next"), form("&%s", new Name("other"))),
        new Assignment(new Member(pump, "low"), new Text("1")),
        new Assignment(new Member(pump, "high"), new Text("2")),
        new Fill(new Member(pump, "table"), List.of("3", "4")),
        new Evaluation(new Call(new Member(pump, "run"), List.of()), false));
  }

  private List<Statement> added(String name, int mode) {
    List<Statement> test = test(name, mode);
    shared.add(test, Set.of(name, "other"));
    return test;
  }

  private Stream<String> lines(List<Statement> test) {
    return Statement.expand(test, shared::applied).stream().flatMap(Printer.EXACT::lines);
  }

  @Test
  void aTestKeepsWhatDiffersAndWhatNamesItsVariables() {
    added("pump", 0);
    added("pump", 0);
    List<Statement> third = added("pump_2", 5);

    assertThat(shared.share(Printer.EXACT))
        .contains("void farkas_set_up_pump(Object &pump)", "pump.mode = 0;", "(pump.table, 3, 4);")
        .doesNotContain("other");
    assertThat(lines(third))
        .containsExactly(
            "farkas_set_up_pump(pump_2);",
            "pump_2.mode = 5;",
            "pump_2.next = &other;",
            "pump_2.run();");
  }

  @Test
  void aTestThatWasNotAddedKeepsItsAssignmentsAndTheirOrder() {
    List<Statement> usual = added("pump", 0);
    added("pump", 0);
    added("pump", 0);
    List<Statement> union = test("pump", 0);

    assertThat(shared.share(Printer.EXACT)).isNotEmpty();
    assertThat(lines(List.of(new Block(usual)))).contains("  farkas_set_up_pump(pump);");
    assertThat(Statement.expand(union, shared::applied)).isEqualTo(union);
  }

  @Test
  void aFunctionMustSaveLines() {
    List<Statement> first = added("pump", 0);
    added("pump", 0);

    assertThat(shared.share(Printer.EXACT)).isEmpty();
    assertThat(Statement.expand(first, shared::applied)).isEqualTo(first);
  }
}
