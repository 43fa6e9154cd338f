package org.farkas.emit.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Declaration;
import org.junit.jupiter.api.Test;

class TypeAliasesTest {
  private static final String TYPE =
      "std::map<unsigned long long, std::vector<std::pair<unsigned int, double>>>";
  private static final Statement LONG =
      new Declaration(new Text(TYPE), "table", new Text("(" + TYPE + "{})"));
  private static final Statement SHORT =
      new Declaration(new Text("std::vector<int>"), "items", new Text("{}"));

  @Test
  void aLongTypeThatIsDeclaredTwiceGetsAnAlias() {
    TypeAliases aliases = new TypeAliases(List.of(LONG, SHORT, LONG, SHORT));

    assertThat(aliases.definitions(Printer.EXACT).strip())
        .isEqualTo("using farkas_table_type = " + TYPE + ";");
    assertThat(Printer.EXACT.lines(aliases.applied(LONG)))
        .containsExactly("farkas_table_type table(farkas_table_type{});");
    assertThat(aliases.applied(SHORT)).isEqualTo(SHORT);
  }

  @Test
  void oneDeclarationNeedsNoAlias() {
    assertThat(new TypeAliases(List.of(LONG)).applied(LONG)).isEqualTo(LONG);
  }
}
