package org.farkas.benchmarks.field.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;

/** Takes one code base through its commits, and prints a table and the outcome of each rule. */
@NullMarked
final class Replay {
  private static final int COMMITS = 15;
  private static final int FIRST_SECONDS = 60;
  private static final int LATER_SECONDS = 20;

  private final Checkout team;
  private final List<Double> ratios = new ArrayList<>();
  private int wrongAlarms;
  private int broken;
  private int decided;

  Replay(Checkout team) {
    this.team = team;
  }

  private List<String> commits() throws IOException {
    List<String> commits =
        team.gitOnSources(
                "rev-list",
                "--first-parent",
                "--abbrev-commit",
                "-" + (COMMITS + 1),
                team.subject().commit())
            .reversed();
    if (commits.size() <= COMMITS) {
      throw new IOException("the clone has too few commits; fetch its whole history");
    }
    return commits;
  }

  /** Times {@code farkas diff} on each commit, and returns the number of those with an error. */
  int compare() throws IOException {
    List<Double> seconds = new ArrayList<>();
    System.out.println("| commit | verdicts | exit code | seconds |\n" + "|---".repeat(4) + "|");
    for (String commit : commits().subList(1, COMMITS + 1)) {
      team.git("checkout", "-q", commit);
      Path out = team.root().resolveSibling(commit);
      Command run = team.logged(team.onSources("diff", "HEAD^", "--out=" + out));
      broken += run.status() == 0 || run.status() == 1 ? 0 : 1;
      seconds.add(run.seconds());
      System.out.printf(
          Locale.ROOT,
          "| %s | %s | %d | %.1f |%n",
          commit,
          verdicts(out),
          run.status(),
          run.seconds());
    }
    double median = seconds.stream().sorted().toList().get(COMMITS / 2);
    double first =
        team.farkas(team.onSources("generate", "--out=" + Checkout.OUT)).command().seconds();
    System.out.printf(
        Locale.ROOT,
        "%n* Median: %.1f s, or %.2f of a first generate (%.0f s)%n",
        median,
        median / first,
        first);
    return broken;
  }

  /** How many rows of a comparison have each verdict. */
  static Map<String, Long> verdicts(Path out) {
    return RecordJson.tree(out.resolve("diff.json")).findValuesAsText("verdict").stream()
        .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()));
  }

  /** Returns the number of broken rules. */
  int run() throws IOException {
    Command.requireSandbox(team.root());
    List<String> commits = commits();
    team.git("checkout", "-q", "-B", "replay", commits.getFirst());
    team.generate(FIRST_SECONDS);
    team.commit("first suites");
    System.out.println(
        "| commit | source lines | old suites | changed | cannot compare | committed lines |"
            + " decided targets | seconds |\n"
            + "|---".repeat(8)
            + "|");
    for (String commit : commits.subList(1, commits.size())) {
      replay(commit);
    }
    System.out.printf(
        Locale.ROOT,
        "%n* Committed lines per source line, median: %.2f%n",
        ratios.stream().sorted().toList().get(COMMITS / 2));
    rule(wrongAlarms == 0, "Commits with a false or missing alarm: " + wrongAlarms);
    sizes();
    check();
    unchanged(team, "A second run");
    List<SourceEdits.Negation> edits = SourceEdits.neighbours(team);
    for (String file : team.gitOnSources("ls-files")) {
      SourceEdits.changeLayout(team.root().resolve(file));
    }
    int before = decided;
    unchanged(team, "New comments and layout");
    rule(decided == before, "They change no verdict");
    unchanged(team.cloned(), "A run in another checkout");
    merge(edits);
    return broken;
  }

  private void rule(boolean holds, String text) {
    broken += holds ? 0 : 1;
    System.out.println("* " + text + (holds ? "" : " **(broken)**"));
  }

  private void replay(String commit) throws IOException {
    team.git(
        "restore", "--source=" + commit, "--staged", "--worktree", "--", ".", ":!" + Checkout.OUT);
    team.commit(commit);
    int source = Checkout.lines(team.gitOnSources("diff", "--numstat", "HEAD~"));
    Checkout.Run first = team.generate(LATER_SECONDS);
    SuiteRun old = SuiteRun.of(team);
    long changed = first.changes(true);
    long uncompared = first.changes(false);
    wrongAlarms += (old.passes() && changed > 0) || (old.fails() && changed == 0) ? 1 : 0;
    Optional<Checkout.Run> accepted =
        changed + uncompared == 0
            ? Optional.empty()
            : Optional.of(team.generate(LATER_SECONDS, "--accept"));
    Checkout.Run last = accepted.orElse(first);
    int committed = team.commit("suites for " + commit);
    decided = last.decided();
    ratios.add(committed / (double) Math.max(1, source));
    System.out.printf(
        Locale.ROOT,
        "| %s | %d | %s | %d | %d | %d | %d of %s | %.0f |%n",
        commit,
        source,
        old.label(),
        changed,
        uncompared,
        committed,
        decided,
        last.project().at("/targets/total"),
        first.command().seconds() + accepted.map(it -> it.command().seconds()).orElse(0.0));
  }

  /** The run-time header and the build files count on neither side. */
  private void sizes() throws IOException {
    long data = bytes(".*\\.jsonl?");
    long suites = bytes(".*/tests/(test_[^/]*|.*\\.java)");
    rule(data < suites, "Committed data: %d bytes; suites: %d".formatted(data, suites));
  }

  private long bytes(String pattern) throws IOException {
    return team.committed(pattern).stream().mapToLong(it -> it.toFile().length()).sum();
  }

  private void check() throws IOException {
    SuiteRun plain = SuiteRun.of(team);
    Checkout clone = team.cloned();
    Checkout.Run run = clone.farkas(List.of("check"));
    rule(
        plain.passes() && run.command().passed() && clone.git("status", "--porcelain").isEmpty(),
        "In a fresh clone the suites and check pass, and no file changes");
    rule(
        run.decided() >= decided,
        "It decides %d of the %d targets again".formatted(run.decided(), decided));
    System.out.printf(
        Locale.ROOT,
        "* check: %.1f s; building and running the suites: %.1f s; ratio %.1f%n",
        run.command().seconds(),
        plain.seconds(),
        run.command().seconds() / plain.seconds());
  }

  private void unchanged(Checkout where, String what) throws IOException {
    Checkout.Run run = where.generate(LATER_SECONDS);
    int lines = where.commit(what);
    rule(
        (lines == 0 || run.decided() > decided) && run.changes(true) + run.changes(false) == 0,
        "%s: %d committed lines, %d more targets".formatted(what, lines, run.decided() - decided));
    decided = run.decided();
  }

  /** The branches start before the change of layout, which has split the conditions. */
  private void merge(List<SourceEdits.Negation> edits) throws IOException {
    List<Integer> lines = new ArrayList<>();
    for (SourceEdits.Negation each : edits) {
      team.git("checkout", "-q", "-b", "branch" + lines.size(), "replay~");
      each.apply();
      team.generate(LATER_SECONDS, "--accept");
      lines.add(team.commit("a negated comparison"));
    }
    boolean merged = team.tryGit("merge", "--no-edit", "branch0").passed();
    rule(
        merged && SuiteRun.of(team).builds(),
        "Branches with %s committed lines merge, and their suites build".formatted(lines));
  }
}
