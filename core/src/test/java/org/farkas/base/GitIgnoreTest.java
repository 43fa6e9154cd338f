package org.farkas.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitIgnoreTest {
  @TempDir Path base;

  @BeforeEach
  void writeFiles() throws IOException {
    Tools.require("git");
    for (String name : List.of("open", "secret", "lib/open", "lib/secret")) {
      Files.createDirectories(base.resolve("top/project/" + name).getParent());
      Files.writeString(base.resolve("top/project/" + name), name);
    }
  }

  private List<String> unignoredAfter(String script) {
    List<String> command = List.of("sh", "-ec", script);
    ToolRun run =
        ToolRun.run(
            command, base.resolve("top"), Path.of("/dev/null"), base.resolve("log"), 600_000);
    assertThat(run.succeeded()).as(run.output()).isTrue();
    List<Path> files = Stream.of("open", "secret", "lib/open", "lib/secret").map(Path::of).toList();
    return GitIgnore.unignored(base.resolve("top/project"), files).stream()
        .map(Path::toString)
        .toList();
  }

  @Test
  void theRulesOfTheRepositoryApplyButNotToTrackedFiles() {
    assertThat(unignoredAfter("git init -q; echo secret > .gitignore; git add -f project/secret"))
        .containsExactly("open", "secret", "lib/open");
  }

  @Test
  void rulesApplyBeforeThereIsARepository() {
    assertThat(unignoredAfter("echo secret > project/.gitignore"))
        .containsExactly("open", "lib/open");
  }

  @Test
  void anInnerRepositoryHasItsOwnRules() {
    assertThat(
            unignoredAfter(
                "git init -q; git init -q project/lib; echo secret > project/lib/.gitignore"))
        .containsExactly("open", "secret", "lib/open");
  }

  @Test
  void aProjectInAnIgnoredFolderKeepsOnlyItsOwnRules() {
    assertThat(
            unignoredAfter(
                "git init -q; echo project > .gitignore; echo /secret > project/.gitignore"))
        .containsExactly("open", "lib/open", "lib/secret");
  }

  @Test
  void theRulesOfARepositoryThatGitCannotOpenStillApply() {
    assertThat(unignoredAfter("echo broken > .git; echo secret > .gitignore"))
        .containsExactly("open", "lib/open");
  }
}
