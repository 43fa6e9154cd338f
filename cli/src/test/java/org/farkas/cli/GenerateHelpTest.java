package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

@InTier(Tier.FAST)
class GenerateHelpTest extends CommandLineFixture {
  private static final int SCREEN_LINES = 24;

  @Test
  void theCommonOptionsComeFirstAndFitOnOneScreen() {
    assertThat(farkas("help", "generate")).isZero();
    String common = said().substring(0, said().indexOf("\n\nCode under test:"));
    assertThat(common).contains("Common options:", "--function=", "--criterion=", "--budget=");
    assertThat(common.lines()).hasSizeLessThanOrEqualTo(SCREEN_LINES);

    assertThat(farkasInRealTime(List.of("generate", "-h"))).isZero();
    assertThat(said()).isEqualTo(common + "\n\nAll options: farkas help generate\n");
  }

  @Test
  void everyOptionIsListedOnceEvenWithoutAGroup() {
    CommandLine command = new CommandLine(new GenerateCommand(null));
    command.getCommandSpec().addOption(OptionSpec.builder("--ungrouped").build());

    String help = GenerateHelp.full(command, Ansi.OFF);

    assertThat(help.substring(help.indexOf("Other options:"))).contains("--ungrouped");
    for (OptionSpec option : command.getCommandSpec().options()) {
      String entry = " {2,6}(-\\S+, )*" + option.longestName() + "([= ].*)?";
      assertThat(help.lines().filter(line -> line.matches(entry))).as(entry).hasSize(1);
    }
  }
}
