package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line on a C++ file. */
abstract class CppFixture extends CommandLineFixture {
  @Override
  Path source(String text) throws IOException {
    return Files.writeString(folder.resolve("unit.cpp"), text);
  }

  @Override
  String suite(String unit) throws IOException {
    return Files.readString(results().resolve("%s/tests/test_%s.cpp".formatted(unit, unit)));
  }

  /** Generates for one function, and returns the targets that are not covered. */
  List<String> notCoveredBy(String function, String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--function", function, "--budget", "10s"));
    all.addAll(List.of(options));
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isLessThan(2);
    return notCovered(result(function.replace("::", "_")));
  }

  void assertCertified() {
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  /** What the last command said, without its line breaks. */
  String words() {
    return said().replaceAll("\\s+", " ");
  }
}
