package org.farkas.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CLexerTest {
  private static List<String> texts(String code) {
    return CLexer.tokens(code).stream().map(CLexer.Token::text).toList();
  }

  @Test
  void literalsAndNumbersAreSingleTokens() {
    assertThat(texts("f(1'000.5f, \"a \\\" /*\", '\"', R\"x(a)\"\n)x\") // b \\\n c"))
        .containsExactly(
            "f", "(", "1'000.5f", ",", "\"a \\\" /*\"", ",", "'\"'", ",", "R\"x(a)\"\n)x\"", ")");
  }

  @Test
  void anUnclosedQuoteHidesNothing() {
    assertThat(texts("#error don't\nx")).containsExactly("#", "error", "don", "'", "t", "x");
  }

  @Test
  void aDirectiveGoesOnAfterASpliceOrAComment() {
    assertThat(
            CLexer.directives(
                "#define A \\\r\n 1 /* \n */ + 2 // two\na # b\n/* \n#if */\n #endif"))
        .containsExactly("#define A \\\r\n 1 /* \n */ + 2", "#endif");
  }

  @Test
  void maskingKeepsOffsets() {
    assertThat(CLexer.masked("a /* b */ \"c\" 1'0\n'd' e")).isEqualTo("a             1'0\n    e");
  }

  @Test
  void includesAreFoundAfterAByteOrderMarkAndNotInComments() {
    String text =
        "#include <a//b.h>\r\n/*\n#include <no.h>\n*/ # include \"dos\\c.h\"\n#include NAME\n";

    for (String mark : List.of("", "\uFEFF", "\u00ef\u00bb\u00bf")) {
      assertThat(Include.in(mark + text).stream().map(each -> each.form() + " " + each.name()))
          .containsExactly("ANGLED a//b.h", "QUOTED dos\\c.h", "MACRO NAME");
    }
  }

  @Test
  void aTestForAHeaderMentionsItWithoutIncludingIt() {
    String text = "#if __has_include(<x.h>)\n#endif\n";

    assertThat(Include.in(text)).isEmpty();
    assertThat(Include.mentionedIn(text)).extracting(Include::name).containsExactly("x.h");
  }
}
