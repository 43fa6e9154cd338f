package org.farkas.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.manual.Topic;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The languages that the help gives agree with what {@code generate} accepts. */
@NullMarked
@WithoutLibrarySearch
class OptionLanguagesTest extends CommandLineFixture {
  private static final String CPP =
      """
      int ok(int x) { return x != 5; }
      int post(int result) { return result >= 0; }
      void init() {}
      int f(int x) { return x > 3 ? 1 : 0; }
      int g(int n, const int *p, const int *q, char *s, char *b) { return n > 1 ? *p + *q : *s + *b; }
      """;

  private int generateCpp(String options) throws IOException {
    deleteResults();
    List<String> line =
        new ArrayList<>(List.of("generate", "--framework=plain", "--strengthen=off"));
    line.add(Files.writeString(folder.resolve("unit.cpp"), CPP).toString());
    line.add("--out=" + folder.resolve("out"));
    line.addAll(List.of(options.split(" ", -1)));
    return farkas(line);
  }

  @Test
  @InTier(Tier.FAST)
  void theOptionsOfJavaAndOfCAreRefusedForEachOther() {
    for (Option<?> option : Options.declared()) {
      if (List.of(Options.CLASS, Options.CLASS_PATH, Options.OUT).contains(option)) {
        continue; // the first two choose the language, and the last is always given
      }
      List<String> languages = option.languages();
      String given =
          option.flag()
              + (option.label().isEmpty() ? "" : option.label().equals("TIME") ? "=1s" : "=1");
      assertThat(isRefused("Missing.java", given)).as(given).isEqualTo(!languages.contains("Java"));
      assertThat(isRefused("missing.c", given))
          .as(given)
          .isEqualTo(languages.equals(List.of("Java")));
    }
  }

  private boolean isRefused(String file, String option) {
    // The value 1 is invalid for many options, but the language is checked first.
    farkasInRealTime(
        List.of(
            "generate", folder.resolve(file).toString(), option, "--out=" + folder.resolve("out")));
    return said().matches("(?s).*--\\S+ is for (C|Java).*");
  }

  @Test
  @InTier(Tier.ALL)
  void cppRefusesWhatIsMarkedAsOnlyForC() throws IOException {
    for (String given :
        List.of(
            "--postcondition=post",
            "--precondition=ok",
            "--setup=init",
            "--calls=2",
            "--volatile-reads=1",
            "--variadic=int")) {
      String name = given.substring(2, given.indexOf('='));
      assertThat(Options.named(name).orElseThrow().languages()).containsExactly("C");
      assertThat(generateCpp("--function=f " + given)).as(given).isGreaterThan(1);
      assertThat(said()).as(given).contains("C++");
    }
    for (String criterion : List.of("paths", "boundary", "all-uses")) {
      assertThat(generateCpp("--function=f --criterion=" + criterion)).isGreaterThan(1);
      assertThat(said()).contains("[cplusplus]");
    }
  }

  @Test
  @InTier(Tier.ALL)
  void cppAcceptsWhatIsMarkedForCAndCpp() throws IOException {
    String criteria = Topic.CRITERIA.entries().getFirst().text().replace(" ", "");
    for (String options :
        List.of(
            "--function=f --criterion=" + criteria,
            "--function=g --range=n=0..9 --length=p=2 --string=s=4 --buffer=b --not-null=q"
                + " --alias=p,q --globals=initial --wrap --scope=all --minimise=greedy"
                + " --count-paths")) {
      assertThat(generateCpp(options)).as(said()).isLessThan(2);
    }
  }
}
