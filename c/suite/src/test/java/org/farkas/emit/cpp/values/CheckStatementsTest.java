package org.farkas.emit.cpp.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.plan.CppCheck;
import org.farkas.plan.CppCheck.Kind;
import org.farkas.source.tree.Printer;
import org.junit.jupiter.api.Test;

class CheckStatementsTest {
  private static Stream<String> lines(CppCheck... checks) {
    return CheckStatements.of(List.of(checks)).stream()
        .flatMap(new Printer(name -> name, true)::lines);
  }

  private static CppCheck equal(String path, String expected) {
    return new CppCheck(PathNotation.read(path), Kind.EQ, expected);
  }

  @Test
  void aCheckEndsTheTestIfALaterValueDependsOnIt() {
    assertThat(
            lines(
                new CppCheck(PathNotation.read("(p != nullptr)"), Kind.TRUE, ""),
                equal("(*p).size()", "2u"),
                equal("(*p)[0]", "4"),
                equal("(*p)[1]", "5"),
                equal("m.count(1)", "1u"),
                equal("m.count(2)", "1u"),
                equal("m.at(2)", "7")))
        .containsExactly(
            "ASSERT_TRUE(p != nullptr);",
            "ASSERT_EQ(p->size(), 2u);",
            "EXPECT_ELEMENTS(*p, 4, 5);",
            "EXPECT_EQ(m.count(1), 1u);",
            "ASSERT_EQ(m.count(2), 1u);",
            "EXPECT_EQ(m.at(2), 7);");
  }

  @Test
  void aPrivateMemberIsReadThroughItsAccessor() {
    assertThat(lines(equal("(*pump.?motor).speed", "3")))
        .containsExactly("EXPECT_EQ(private_motor(pump)->speed, 3);");
  }

  @Test
  void aCommaBetweenTemplateArgumentsIsHiddenFromTheMacro() {
    assertThat(lines(equal("Ring<int, 2>::size()", "2")))
        .containsExactly("EXPECT_EQ((Ring<int, 2>::size()), 2);");
  }
}
