package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The stored runs of one version of Farkas with one budget. Each code base has a folder.
 *
 * @param limit the wall time after which Farkas is stopped
 * @param spark whether the runs are campaigns on this machine
 */
@NullMarked
record RunStore(Path folder, Duration budget, Duration limit, Check check, boolean spark) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String RESULT = "result.json";

  /** What the benchmark finds out about the suites of a run. */
  enum Check {
    /** The branches that they cover, by a reference build. */
    BRANCHES(""),
    /** Whether they pass. */
    PASSING("-quick"),
    /** Nothing; only the results of Farkas count. */
    NONE("-funnel"),
    /** The same, of a run that installs rows. */
    ROWS("-rows");

    private final String suffix;

    Check(String suffix) {
      this.suffix = suffix;
    }
  }

  static RunStore of(
      Path field,
      Path launcher,
      @Nullable String name,
      int budgetSeconds,
      double cut,
      Check check,
      boolean spark)
      throws IOException {
    String version = name == null ? commitOf(launcher) : name;
    Duration budget = Duration.ofSeconds(budgetSeconds);
    return new RunStore(
        field
            .toRealPath()
            .resolve(
                "whole-runs/%s-%ds-x%s%s%s"
                    .formatted(
                        version,
                        budgetSeconds,
                        BigDecimal.valueOf(cut).stripTrailingZeros().toPlainString(),
                        check.suffix,
                        spark ? "-spark" : "")),
        budget,
        Duration.ofMillis(Math.round(budget.toMillis() * cut)),
        check,
        spark);
  }

  /** Refuses a changed checkout, because the runs of two versions would end in one table. */
  private static String commitOf(Path launcher) throws IOException {
    Path checkout = launcher.toRealPath().resolveSibling("");
    Duration limit = Duration.ofMinutes(1);
    Command commit = Command.run(checkout, limit, List.of("git", "rev-parse", "--short=8", "HEAD"));
    Command changes = Command.run(checkout, limit, List.of("git", "status", "--porcelain"));
    if (!commit.passed() || !changes.output().isBlank()) {
      throw new IOException(
          checkout + " is not an unchanged checkout of a commit; name this version with --name");
    }
    return commit.output().strip();
  }

  /** Returns the result of a finished run, unless the manifest's entry has changed since. */
  Optional<WholeResult> read(CodeBase base) throws IOException {
    Path file = folder.resolve(base.repository()).resolve(RESULT);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    return Optional.of(JSON.readValue(file.toFile(), WholeResult.class))
        .filter(each -> each.commit().equals(base.commit()))
        .filter(each -> each.sources().equals(base.sources()));
  }

  /** Whether the runs have no reference build, and so no branches. */
  boolean quick() {
    return check != Check.BRANCHES;
  }

  /** The clone in which Farkas runs. */
  Path cloneOf(CodeBase base) {
    return folder.resolve(base.repository()).resolve(Path.of(base.repository()).getFileName());
  }

  /** Returns the folder for a run, without what an interrupted run has left in it. */
  Path emptyFolder(CodeBase base) throws IOException {
    Path own = folder.resolve(base.repository());
    Command.run(folder, Duration.ofMinutes(5), List.of("rm", "-rf", own.toString())).require("rm");
    return Files.createDirectories(own);
  }

  void write(CodeBase base, WholeResult result) throws IOException {
    Path draft = folder.resolve(base.repository()).resolve(RESULT + ".new");
    JSON.writerWithDefaultPrettyPrinter().writeValue(draft.toFile(), result);
    Files.move(draft, draft.resolveSibling(RESULT), StandardCopyOption.ATOMIC_MOVE);
  }
}
