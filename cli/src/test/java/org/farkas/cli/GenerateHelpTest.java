package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.cli.options.GenerateHelp;
import org.farkas.cli.release.CommandDocuments;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Settings;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.report.console.Style;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

@InTier(Tier.FAST)
class GenerateHelpTest extends CommandLineFixture {
  private static final int SCREEN_LINES = 24;

  private String help(String topic) {
    assertThat(farkasInRealTime(List.of("help", topic))).isZero();
    return said();
  }

  @Test
  void theCommonOptionsComeFirstAndFitOnOneScreen() {
    String help = help("generate");
    String common = help.substring(0, help.indexOf("\n\nCode under test:"));
    assertThat(common).contains("Common options:", "--function=", "--criterion=", "--require=");
    assertThat(common.lines().filter(line -> line.startsWith("  --"))).hasSize(12);
    assertThat(common.lines()).hasSizeLessThanOrEqualTo(SCREEN_LINES);

    assertThat(farkasInRealTime(List.of("generate", "-h"))).isZero();
    assertThat(said()).isEqualTo(common + "\n\nAll options: farkas help generate\n");
  }

  @Test
  void bothHelpsFitInAHundredColumns() {
    for (String topic : List.of("generate", "strategies")) {
      assertThat(help(topic).lines()).allMatch(line -> line.length() <= 100);
    }
  }

  @Test
  void everyFlagIsListedOnceInOneOfTheHelps() {
    String generate = help("generate");
    String strategies = help("strategies");
    CommandLine command = CommandDocuments.program().getSubcommands().get("generate");
    for (String flag : command.getCommandSpec().optionsMap().keySet()) {
      String entry = " {2}(-\\S+, )*" + flag + "([=, ].*)?";
      assertThat((generate + strategies).lines().filter(line -> line.matches(entry)))
          .as(flag)
          .hasSize(1);
    }
    assertThat(generate)
        .contains("farkas help strategies")
        .doesNotContain("--top-paths", "--oracle");
  }

  @Test
  void theOptionsOfAStrategyStandUnderIt() {
    assertThat(help("strategies"))
        .containsSubsequence(
            "With --strategy levelling, cdg or levelling-cdg:",
            "--retries=",
            "With --strategy trees:",
            "--tree-solver=",
            "With --strategy evolve:",
            "--fitness=");
  }

  @Test
  void checkListsItsFiltersButNoOptionOfTheSearch() {
    assertThat(help("check"))
        .contains("--function=", "--class=", "--require=")
        .doesNotContain("--strategy", "--seed", "--accept");
  }

  @Test
  void anOptionWithoutAGroupIsListed() {
    CommandLine command = new CommandLine(new GenerateCommand(null));
    command.getCommandSpec().addOption(OptionSpec.builder("--ungrouped").build());

    String help = GenerateHelp.full(command, Style.PLAIN);

    assertThat(help.substring(help.indexOf("Other options:"))).contains("--ungrouped");
  }

  @Test
  void everyOptionNamesItsLanguages() {
    String both = help("generate") + help("strategies");
    for (Option<?> option : Options.declared()) {
      String languages = String.join("/", option.languages()).replace("C/C++/Java", "all");
      assertThat(both)
          .containsPattern("(?m)^  %s(=\\S+|, .*)?\\s+\\Q%s\\E ".formatted(option, languages));
    }
    assertThat(both.replaceAll(" +", " "))
        .contains(
            "--wrap C/C++ ",
            "--calls=N C ",
            "--private-access C++ ",
            "--install all ",
            "--force all ");
    assertThat(help("list")).contains("(Java) List only this class");
  }

  @Test
  void theBudgetStatesBothDefaults() {
    String text = help("generate").replaceAll("\\s+", " ");
    assertThat(text.substring(text.indexOf("--budget="), text.indexOf("--strengthen=")))
        .contains(Settings.NONE.get(Options.BUDGET) / 1000 + "s each");
    assertThat(text.substring(text.indexOf("--total-budget="), text.indexOf("--existing")))
        .contains(" " + ProjectQueue.MILLIS_PER_FUNCTION / 1000 + "s per function");
  }

  @Test
  void aCommandWithoutTheOptionOutShowsItsUsage() {
    assertThat(farkasInRealTime(List.of("explain", "a.c:3", "--out", "o"))).isEqualTo(2);
    assertThat(said()).contains("the usage is: farkas explain [OPTION]... OUT FILE:LINE");
  }

  @Test
  void everyCriterionIsNamed() {
    assertThat(help("strategies").split("[\\s,;]+", -1))
        .containsAll(RunOptions.criterionNames().toList());
  }
}
