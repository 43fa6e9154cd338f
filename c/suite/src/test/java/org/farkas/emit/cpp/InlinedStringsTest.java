package org.farkas.emit.cpp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Declaration;
import org.farkas.source.tree.Statement.Evaluation;
import org.junit.jupiter.api.Test;

class InlinedStringsTest {
  private static Stream<String> inlined(String... forms) {
    List<Statement> test = new ArrayList<>();
    test.add(new Declaration(new Text("char"), "word", new Text("[3] = \"on\"")));
    for (String each : forms) {
      test.add(new Evaluation(form(each, new Name("word"), new Name("word")), false));
    }
    return InlinedStrings.of(test, Map.of("word", "\"on\"")).stream().flatMap(Printer.EXACT::lines);
  }

  @Test
  void aStringThatIsPassedOnceLosesItsVariable() {
    assertThat(inlined("parse(1, %s)", "say(\"word\")"))
        .containsExactly("parse(1, \"on\");", "say(\"word\");");
  }

  @Test
  void aStringWhoseAddressMattersKeepsItsVariable() {
    assertThat(inlined("parse(%s, %s)")).hasSize(2).contains("parse(word, word);");
    assertThat(inlined("parse(%s + 1)")).hasSize(2).contains("parse(word + 1);");
    assertThat(inlined("parse(%s)", "check(&word[0])")).hasSize(3).contains("parse(word);");
  }
}
