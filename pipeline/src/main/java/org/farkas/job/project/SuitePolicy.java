package org.farkas.job.project;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.TestFlaw;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * What a run may do to the committed suites.
 *
 * @param acceptOnly patterns for the names of tests and functions; they limit {@code accept}
 * @param polish whether new tests replace the unedited ones, starting from their inputs
 * @param checks whether it is {@code farkas check}, which changes no suite
 * @param lines only their targets are searched, unless there are none
 * @param ignoresInstalled whether only the suites in the output folder run
 * @param replayed present if the check is that of {@code farkas replay}, which proves nothing: the
 *     module or class that it runs, or an empty name for all
 */
@NullMarked
public record SuitePolicy(
    boolean accept,
    List<String> acceptOnly,
    boolean prune,
    boolean polish,
    boolean checks,
    Set<Integer> lines,
    boolean ignoresInstalled,
    Optional<String> replayed) {
  public static final SuitePolicy KEEP =
      new SuitePolicy(false, List.of(), false, false, false, Set.of(), false, Optional.empty());

  public static final SuitePolicy CHECK =
      new SuitePolicy(false, List.of(), false, false, true, Set.of(), false, Optional.empty());

  private static final String UNPOLISHED =
      "the time was too short to polish some tests; --polish with a longer budget finishes"
          + " those that you have not edited";

  public static SuitePolicy of(Settings settings) {
    List<String> patterns = settings.all(Options.ACCEPT_ONLY);
    return settings.get(Options.ONLY_CHECK)
        ? new SuitePolicy(
            false,
            List.of(),
            false,
            false,
            true,
            Set.of(),
            settings.get(Options.ONLY_OWN_SUITES),
            settings.find(Options.ONLY_REPLAY))
        : new SuitePolicy(
            settings.get(Options.ACCEPT) && patterns.isEmpty(),
            patterns,
            settings.get(Options.PRUNE),
            settings.get(Options.POLISH),
            false,
            Stream.of(settings.get(Options.ONLY_LINES).split(",", -1))
                .filter(it -> !it.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toSet()),
            false,
            Optional.empty());
  }

  /** The same if it may accept only the tests of some functions, and revises none. */
  SuitePolicy limitedTo(List<String> functions) {
    return new SuitePolicy(
        false,
        accept ? functions : acceptOnly,
        false,
        false,
        checks,
        lines,
        ignoresInstalled,
        replayed);
  }

  /** Whether the run searches for the targets of a line. */
  public boolean searches(int line) {
    return lines.isEmpty() || lines.contains(line);
  }

  /** Whether it works on a suite whose code has not changed. */
  public boolean revises() {
    return prune || polish || replays();
  }

  /** Whether it only runs the committed tests. */
  public boolean replays() {
    return replayed.isPresent();
  }

  /** Whether a replay leaves out a module or class. */
  public boolean skips(String name, boolean hasTests) {
    return replayed.filter(it -> !hasTests || !(it.isEmpty() || it.equals(name))).isPresent();
  }

  /** Counts the tests that a run could not polish, and tells the user if there are any. */
  public static void reportUnpolished(long tests, Consumer<String> notes) {
    TestFlaw.UNPOLISHED.add(tests);
    if (tests > 0) {
      notes.accept(UNPOLISHED);
    }
  }

  /** Whether a generated test may be rewritten or dropped. It may be known by further names. */
  public boolean accepts(ModuleReport.Change change, String... names) {
    return accept
        || Stream.concat(Stream.of(change.test(), change.function()), Stream.of(names))
            .flatMap(it -> Stream.of(it, it.replaceFirst("\\(.*", "")))
            .anyMatch(name -> acceptOnly.stream().anyMatch(pattern -> matches(pattern, name)));
  }

  /** A qualifier may be left out. Only {@code *} and {@code ?} are special. */
  private static boolean matches(String pattern, String name) {
    return name.matches(
        "(.*[.:])?" + Pattern.quote(pattern).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
  }
}
