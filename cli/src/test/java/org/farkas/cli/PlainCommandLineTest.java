package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.cli.release.CommandDocuments;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A command line that is read without picocli means what picocli makes of it. */
class PlainCommandLineTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "generate a.c",
        "generate --all a.c --budget=2s --deterministic",
        "generate a.c --out list --function f --seed 3 --function=g --length p=3",
        "generate --class a.B --class-path x:y"
      })
  void usualLinesNeedNoPicocli(String line) {
    assertThat(isReadAlike(List.of(line.split(" ", -1)))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "list a.c",
        "generate a.c b.c",
        "generate a.c --help",
        "generate a.c --unknown",
        "generate a.c --budget",
        "generate a.c --budget soon",
        "generate a.c --out --all",
        "generate a.c --out=",
        "generate a.c --out x --out y",
        "generate a.c --all --all",
        "generate a.c --all=false"
      })
  void picocliReadsMistakesAndRareForms(String line) {
    assertThat(GenerateCommand.Line.plain(List.of(line.split(" ", -1)))).isEmpty();
  }

  @Test
  void everyOptionIsReadAlike() {
    List<String> all = new ArrayList<>(List.of("generate", "a.c"));
    for (Option<?> option : Options.declared().reversed()) {
      List<List<String>> spellings =
          option.form() == Option.Form.SWITCH
              ? List.of(List.of(option.flag()))
              : List.of(List.of(option.flag(), "2"), List.of(option.flag() + "=x=2"));
      for (List<String> spelling : spellings) {
        List<String> longer = new ArrayList<>(all);
        longer.addAll(spelling);
        if (GenerateCommand.Line.plain(longer).isPresent()) {
          all = longer;
        }
      }
    }

    assertThat(all).hasSizeGreaterThan(Options.declared().size());
    assertThat(isReadAlike(all)).isTrue();
  }

  private static boolean isReadAlike(List<String> arguments) {
    Optional<GenerateCommand.Line> plain = GenerateCommand.Line.plain(arguments);
    CommandLine program = CommandDocuments.program();
    GenerateCommand parsed =
        (GenerateCommand)
            program
                .parseArgs(arguments.toArray(String[]::new))
                .subcommand()
                .commandSpec()
                .userObject();
    plain.ifPresent(
        line -> {
          assertThat(line.file().file).isEqualTo(parsed.file.file);
          assertThat(line.given()).isEqualTo(OptionSpecs.given(parsed.options));
        });
    return plain.isPresent();
  }
}
