package org.farkas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/lint --list} in a small repository: the exemption list can only shrink. */
class LintExemptionsTest {
  @TempDir Path checkout;

  private record Result(int exitCode, String output) {}

  @BeforeEach
  void commitTwoExemptFiles() throws Exception {
    Files.createDirectory(checkout.resolve("scripts"));
    for (String script : List.of("scripts/lint", "scripts/environment.sh")) {
      Files.copy(Path.of("..", script), checkout.resolve(script), COPY_ATTRIBUTES);
    }
    exempt("a/Ledger.java", "a/Old.java");
    git("init");
    commit();
  }

  @Test
  void anExemptFileCanMoveOrLeaveTheList() throws Exception {
    Files.delete(checkout.resolve("a/Ledger.java"));
    exempt("b/Ledger.java");
    assertThat(lint()).isEqualTo(new Result(0, ""));
  }

  @Test
  void aNewFileCannotReplaceAnExemptOne() throws Exception {
    exempt("a/Ledger.java", "a/New.java");
    assertRefused("can only shrink", "New.java");
  }

  @Test
  void aNewFileCannotReuseAnExemptName() throws Exception {
    exempt("a/Ledger.java", "b/Ledger.java");
    assertRefused("can only shrink", "Ledger.java");
  }

  @Test
  void aRemovedLineCannotReturnEvenIfCommitted() throws Exception {
    exempt("a/Ledger.java");
    commit();
    exempt("a/Ledger.java", "a/Old.java");
    commit();
    assertRefused("can only shrink", "Old.java");
  }

  @Test
  void aStaleLineIsRefused() throws Exception {
    Files.delete(checkout.resolve("a/Old.java"));
    assertRefused("missing or unchecked", "a/Old.java");
  }

  @Test
  void anUnsortedListIsRefused() throws Exception {
    exempt("a/Old.java", "a/Ledger.java");
    assertRefused("must be sorted");
  }

  @Test
  void withoutGitTheLengthIsStillLimited() throws Exception {
    Files.move(checkout.resolve(".git"), checkout.resolve("target"));
    assertThat(lint()).isEqualTo(new Result(0, ""));
    exempt(IntStream.range(1000, 2500).mapToObj(n -> "a/C" + n + ".java").toArray(String[]::new));
    assertRefused("can only shrink");
  }

  private void assertRefused(String... messages) throws Exception {
    Result result = lint();
    assertThat(result.output()).contains(messages);
    assertThat(result.exitCode()).isEqualTo(1);
  }

  /** Creates the files and makes them the whole list. */
  private void exempt(String... paths) throws IOException {
    for (String path : paths) {
      Files.createDirectories(checkout.resolve(path).getParent());
      Files.writeString(checkout.resolve(path), "");
    }
    Files.write(checkout.resolve("scripts/lint-exempt.txt"), List.of(paths));
  }

  private void commit() throws Exception {
    git("add --all");
    git("-c user.name=Test -c user.email=test@example.org commit --message=Change");
  }

  private void git(String arguments) throws Exception {
    Result result = run(("git " + arguments).split(" ", -1));
    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  private Result lint() throws Exception {
    return run(checkout.resolve("scripts/lint").toString(), "--list");
  }

  private Result run(String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(checkout.toFile());
    // In a Git hook, GIT_DIR would point to the real repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output);
  }
}
