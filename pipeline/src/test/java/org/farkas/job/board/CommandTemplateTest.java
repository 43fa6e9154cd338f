package org.farkas.job.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.farkas.base.Shell;
import org.junit.jupiter.api.Test;

/** Placeholders as a real shell reads them. */
class CommandTemplateTest {
  private static final String AWKWARD = "a b'c\"$(echo d)\\";

  @Test
  void aValueStaysTextWhereverItStands() throws Exception {
    for (String place : List.of("{image}", "'{image}'", "\"{image}\"", "''{image}\"\"")) {
      assertThat(printed(place + ".bin")).as(place).isEqualTo("<" + AWKWARD + ".bin>");
    }
  }

  @Test
  void aListGivesWordsOrInsideQuotesTextForAnotherShell() throws Exception {
    assertThat(printed("\\' \"it's\" {flags}")).isEqualTo("<'><it's><-O0><" + AWKWARD + ">");
    assertThat(printed("\"F={flags}\"")).isEqualTo("<F=-O0 " + Shell.word(AWKWARD) + ">");
  }

  @Test
  void anApostropheInACommentIsNoQuote() throws Exception {
    assertThat(printed("'a #' # don't\nprintf '<%s>' {image}")).isEqualTo("<a #><" + AWKWARD + ">");
  }

  @Test
  void otherBracesBelongToTheCommand() throws Exception {
    assertThat(printed("{reset} x${image}")).isEqualTo("<{reset}><x>");
  }

  private static String printed(String arguments) throws IOException {
    List<String> command =
        new CommandTemplate("printf '<%s>' " + arguments)
            .filled(Map.of("image", AWKWARD), Map.of("flags", List.of("-O0", AWKWARD)));
    Process process = new ProcessBuilder(command).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
