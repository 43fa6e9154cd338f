package org.farkas.report;

import java.util.List;
import java.util.SortedMap;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * What a project run found for one source file or class. Paths are relative to the project's root.
 *
 * @param suite the test file, relative to the output folder; empty if there is none
 * @param byCriterion the totals of each criterion of the run
 * @param gaps the targets that the suite does not cover, in source order
 * @param changes the tests of the committed suite that fail now, or that a new suite would drop
 * @param dataModel the sizes of the basic types, in words; empty if the language fixes them
 * @param coveredOnlyDirectly how many targets only direct calls of helpers cover
 * @param coveredByLibrary how many targets the library suites cover
 * @param shared the targets that other modules may have too
 */
@NullMarked
public record ModuleReport(
    String file,
    String suite,
    int tests,
    List<FunctionEntry> functions,
    SortedMap<String, Totals> byCriterion,
    List<Gap> gaps,
    List<RankedFinding> findings,
    List<Change> changes,
    String dataModel,
    int coveredOnlyDirectly,
    int coveredByLibrary,
    List<SharedTarget> shared) {

  /** The file in which a module's report is kept, with what else its language needs for reuse. */
  public static final String FILE_NAME = "module.json";

  /**
   * A function and its own targets.
   *
   * @param file that defines it: the module's, or a header
   * @param reused whether its result comes from an earlier run, without a search
   */
  public record FunctionEntry(String name, String file, Totals targets, boolean reused) {}

  /** Why the suite does not cover a target. */
  public enum GapKind {
    OPEN,
    /** Only tests that fault or were left out reach it. */
    NOT_IN_SUITE,
    /** Proved for a direct call of its function with any arguments. */
    INFEASIBLE,
    /** Proved for every caller of its static function. */
    INFEASIBLE_FROM_CALLERS;

    /** Whether it counts against a requirement unless it is justified. */
    public boolean needsJustification() {
      return this == OPEN || this == NOT_IN_SUITE;
    }
  }

  /**
   * A target that the suite does not cover.
   *
   * @param detail the reason, the tests or the certificates, depending on the kind
   * @param unsupported whether it is open because of an unsupported construct
   * @param assumed whether its proof rests on an assumption that the user has accepted
   * @param cause the label of an open target's reason, or one of the constants; empty for a proof
   */
  public record Gap(
      String key,
      String function,
      SourceSpan where,
      String text,
      String outcome,
      List<String> criteria,
      GapKind kind,
      String detail,
      boolean unsupported,
      boolean assumed,
      String cause) {
    /** Only tests that fault reach it. */
    public static final String FAULT = "fault";

    /** Its test does not build or pass. */
    public static final String LOST = "lost";

    /** Its test tries to reach beyond its folder, so no suite may hold it. */
    public static final String WITHHELD = "withheld";

    /** No suite can hold its test. */
    public static final String LEFT_OUT = "left out";

    /** The budget ended before its first search. */
    public static final String NO_TIME = "no time";

    /** Whether its test was lost or withheld. */
    public boolean isUndelivered() {
      return cause.equals(LOST) || cause.equals(WITHHELD);
    }
  }

  /** What a finding needs besides a call. The first is the most likely to be a real fault. */
  public enum Rank {
    FAULT(1, "ordinary arguments"),
    STATE(2, "a state that may never occur"),
    HELPER(2, "a direct call of a static function"),
    ORDER(2, "calls in an order that the API may forbid"),
    INTERNAL(2, "a direct call of code that is not public"),
    UNKNOWN(2, "more time to be ranked"),
    INPUT(3, "an input that may be invalid"),
    STUB(3, "a stub that misbehaves"),
    ASSERTION(3, "inputs that an assertion rules out"),
    EXTREME(4, "extreme values"),
    NULL(4, "a null argument"),
    UNSET(4, "a field that is not set");

    private final int number;
    private final String needs;

    Rank(int number, String needs) {
      this.number = number;
      this.needs = needs;
    }

    public int number() {
      return number;
    }

    public String needs() {
      return needs;
    }

    /** A finding's message that ends with this rank, unless it is the first. */
    public String marked(String message) {
      return this == FAULT ? message : "%s (needs %s)".formatted(message, needs).strip();
    }
  }

  /**
   * A fault at one place.
   *
   * @param test shows it, by calling {@code function}
   */
  public record RankedFinding(
      String kind, SourceSpan where, String message, Rank rank, String function, String test) {}

  /**
   * What has become of a test of the committed suite, or of that whole suite.
   *
   * @param compared whether the test has run and failed; else nothing is known of the behaviour
   */
  public record Change(
      String function, String test, String difference, boolean compared, boolean edited) {
    /** Starts the name of a test that gives values to volatile reads, which no suite holds. */
    public static final String VOLATILE = "reads_";

    private static final String EDITED = " (edited by hand: fix or delete it)";

    public Change(String function, String test, String difference, boolean compared) {
      this(function, test, difference, compared, false);
    }

    public static Change failed(String function, String test, String difference) {
      return new Change(function, test, difference, true);
    }

    public static Change notCompared(String function, String test, String reason) {
      return new Change(function, test, reason, false);
    }

    public static Change dropped(String function, String test, String reason) {
      return notCompared(function, test, "dropped: " + reason);
    }

    public Change in(String other) {
      return new Change(other, test, difference, compared, edited);
    }

    /** The same for a test that {@code --accept} leaves alone. */
    public Change ofEditedTest() {
      return new Change(function, test, difference + EDITED, compared, true);
    }

    /** The difference without the advice for an edited test. */
    public String cause() {
      return difference.replace(EDITED, "");
    }

    /** A note for each change that {@code --accept} has let pass. */
    public static List<String> accepted(String file, List<Change> changes) {
      return changes.stream()
          .map(each -> "%s: accepted: %s: %s".formatted(file, each.test(), each.difference()))
          .toList();
    }
  }

  public Totals totals() {
    return Totals.sum(functions.stream().map(FunctionEntry::targets));
  }

  /** The same for a run that took everything from the earlier one. */
  public ModuleReport reused() {
    List<FunctionEntry> all =
        functions.stream()
            .map(each -> new FunctionEntry(each.name(), each.file(), each.targets(), true))
            .toList();
    return new ModuleReport(
        file,
        suite,
        tests,
        all,
        byCriterion,
        gaps,
        findings,
        List.of(),
        dataModel,
        coveredOnlyDirectly,
        coveredByLibrary,
        shared);
  }
}
