package org.farkas.emit.cpp.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.junit.jupiter.api.Test;

class PathNotationTest {
  private static final Printer PLAIN = new Printer(code -> code.replace("::", ""), true);
  private static final Name P = new Name("p");

  @Test
  void theFirstElementOfARangeNeedsNoStep() {
    assertThat(PLAIN.print(PathNotation.read("std::get<1>((*std::next(p.begin(), 0)))")))
        .isEqualTo("stdget<1>(*p.begin())");
    assertThat(PLAIN.print(PathNotation.read("(*std::next(p.begin(), 0)).x")))
        .isEqualTo("(*stdnext(p.begin(), 0)).x");
  }

  @Test
  void aPathBecomesTheTreeThatPrintsAsIt() {
    assertThat(PathNotation.read("((*p.at(\"a.b)\")).items[0] != nullptr)"))
        .isEqualTo(
            new NotNull(
                new Index(
                    new Member(
                        new Pointee(new Call(new Member(P, "at"), List.of(new Text("\"a.b)\"")))),
                        "items"),
                    "0")));
    for (String path :
        List.of(
            "",
            "@(0, 1)",
            "::A<int, 2>::x.?y",
            "&result == &p",
            "std::get<0>(p).size()",
            "(p + 1)[2]")) {
      assertThat(PathNotation.read(path).text()).isEqualTo(path);
    }
  }

  @Test
  void aGetterIsTheSameNodeAsInAView() {
    assertThat(PathNotation.read("p.size()")).isEqualTo(P.call("size"));
    assertThat(PathNotation.read("p.operator()()")).isEqualTo(P.call("operator()"));
  }

  @Test
  void theStepsOfAPathAreItsMembers() {
    assertThat(
            PathNotation.read("((*std::get<0>(p.pair).at(\"a.b\")).items[0] != nullptr)").steps())
        .containsExactly("pair", "at(\"a.b\")", "items");
  }
}
