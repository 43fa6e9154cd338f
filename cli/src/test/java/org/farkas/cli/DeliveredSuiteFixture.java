package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.farkas.base.json.RecordJson;

/** Generates the suites of a small project, and runs them with their Makefile. */
abstract class DeliveredSuiteFixture extends CommandLineFixture {
  static final String SANITIZERS = "CFLAGS=-fsanitize=address,undefined -fno-sanitize-recover=all";
  String log = "";

  void write(String name, String text) throws IOException {
    Path file = folder.resolve("project").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  JsonNode deliver(String... options) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "generate",
                folder.resolve("project").toString(),
                "--out=" + results(),
                "--budget=2s"));
    words.addAll(List.of(options));
    assertThat(farkas(words)).as(said()).isLessThan(2);
    return RecordJson.tree(results().resolve("project.json"));
  }

  String text(String suite) throws IOException {
    return Files.readString(results().resolve("tests").resolve(suite));
  }

  boolean passes(String... settings) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("make", "-B", "-C", results() + "/tests", "test"));
    words.addAll(List.of(settings));
    Path output = folder.resolve("make.txt");
    Process make =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    assertThat(make.waitFor(5, TimeUnit.MINUTES)).isTrue();
    log = Files.readString(output);
    return make.exitValue() == 0;
  }

  void assertPasses(String... settings) throws IOException, InterruptedException {
    boolean passed = passes(settings);
    assertThat(passed).as(log).isTrue();
  }
}
