package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.run;

import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.manual.ManPage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The completion script as bash runs it, and the man page as groff renders it. */
class CommandDocumentsTest {
  @TempDir Path folder;

  @BeforeEach
  void writeTheDocuments() throws Exception {
    CommandDocuments.main(new String[] {folder + "/completion", folder + "/farkas.1"});
  }

  @Test
  void bashCompletesCommandsAndTheirOptions() throws Exception {
    assertThat(completions("ce")).isEqualTo("certify");
    assertThat(completions("generate --precond")).isEqualTo("--precondition");
    assertThat(completions("generate --top-p")).isEqualTo("--top-paths");
    assertThat(completions("certify --tru")).isEqualTo("--trust-flags");
  }

  @Test
  void theManPageHasEveryOptionOfEveryCommand() throws Exception {
    String page = rendered();
    assertThat(page)
        .contains("FARKAS GENERATE", "FARKAS DOCTOR", "FARKAS_CACHE")
        .doesNotContain("warning:");
    for (CommandLine command : CommandDocuments.program().getSubcommands().values()) {
      assertThat(page).contains(command.getCommandSpec().optionsMap().keySet());
    }
  }

  @Test
  void aDescriptionThatLooksLikeRoffStaysText() throws Exception {
    CommandSpec program = CommandSpec.create();
    program.usageMessage().description(".java files", "'a\\nb' is `text`");
    Files.writeString(folder.resolve("farkas.1"), ManPage.of(new CommandLine(program), "1"));
    assertThat(rendered()).contains(".java files 'a\\nb' is `text`");
  }

  private String rendered() throws Exception {
    return run(folder, "groff", "-man", "-ww", "-Tutf8", "-P-cbou", "farkas.1");
  }

  private String completions(String line) throws Exception {
    String script =
        """
        . ./completion
        COMP_LINE="farkas $1"
        read -ra COMP_WORDS <<<"$COMP_LINE"
        COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
        read -r _ _ _ _ function _ < <(complete -p farkas)
        "$function" 2>/dev/null
        echo "${COMPREPLY[@]}"
        """;
    return run(folder, "bash", "-c", script, "bash", line).strip();
  }
}
