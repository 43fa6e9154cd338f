package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A project whose output folder is committed with Git. */
abstract class RepositoryFixture extends ProjectFixture {
  /** Runs a command that must succeed, and returns its output. */
  String must(String command) throws Exception {
    int status = shell(command);
    String output = Files.readString(folder.resolve("shell.txt"));
    assertThat(status).as(command + ": " + output).isZero();
    return output;
  }

  String git(String arguments) throws Exception {
    return must("git -c user.name=t -c user.email=t@example.invalid " + arguments);
  }

  void useMergeDriver() throws Exception {
    git(
        "config merge.farkas.driver 'FARKAS_NO_BUILD=1 \"%s\" merge %%O %%A %%B %%P'"
            .formatted(Path.of("../farkas").toRealPath()));
  }

  void commit() throws Exception {
    git("init -q -b main");
    git("add -A");
    git("commit -q --allow-empty -m next");
  }

  void generateAndCommit(String... options) throws Exception {
    assertThat(run(options)).as(said()).isZero();
    commit();
  }

  /** Leaves what a fresh clone has. */
  void dropResults() throws Exception {
    git("clean -q -d -x -f");
  }

  void assertUnchanged() throws Exception {
    git("add -A");
    assertThat(git("diff --cached -- farkas-out")).isEmpty();
  }

  /** The tests that the last run lists as changed, or as impossible to compare. */
  List<String> changes(boolean compared) throws IOException {
    return project().findParents("difference").stream()
        .filter(it -> it.path("compared").asBoolean(true) == compared)
        .map(it -> it.get("test").asText())
        .toList();
  }
}
