package org.farkas.benchmarks.field.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;

/** Runs {@code farkas diff} on the commits of {@code refactorings.json}, in untouched clones. */
@NullMarked
final class Refactorings {
  private Refactorings() {}

  /** A commit is proved if it has a row, and all its rows are the same. */
  static void run(Path clones, Path work) throws IOException {
    JsonNode all = RecordJson.tree(History.ROOT.resolve("benchmarks/data/refactorings.json"));
    int proved = 0;
    System.out.println(
        "| code base | commit | kind | verdicts | seconds |\n" + "|---".repeat(5) + "|");
    for (JsonNode each : all) {
      String repository = each.path("repository").asText();
      String commit = each.path("commit").asText();
      Checkout team =
          Checkout.of(
              new History.Subject(
                  repository, commit, each.path("language").asText(), "", List.of()),
              clones.resolve(repository),
              Files.createDirectory(work.resolve(commit)));
      team.git("checkout", "-q", commit);
      Command run =
          team.logged(
              List.of(
                  "diff",
                  "HEAD^",
                  team.isJava() ? Checkout.JAVA_SOURCES : ".",
                  "--out=out",
                  "--total-budget=40s"));
      Map<String, Long> verdicts = Replay.verdicts(team.root().resolve("out"));
      proved += run.status() == 0 && !verdicts.isEmpty() ? 1 : 0;
      System.out.printf(
          Locale.ROOT,
          "| %s | %.8s | %s | %s | %.0f |%n",
          repository,
          commit,
          each.path("kind").asText(),
          run.status() > 1 ? "failed" : verdicts,
          run.seconds());
    }
    System.out.printf("%n%d of %d commits are proved.%n", proved, all.size());
  }
}
