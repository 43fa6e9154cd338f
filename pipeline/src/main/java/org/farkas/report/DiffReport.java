package org.farkas.report;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The result of {@code farkas diff}; see {@code docs/formats/diff.schema.json}.
 *
 * @param old the revision or folder, as the user has named it
 * @param notCompared changed source files outside the build or the scope
 */
@NullMarked
public record DiffReport(
    String old,
    List<Compared> functions,
    List<Place> added,
    List<String> notCompared,
    List<String> errors) {
  public static final String LATE = "time ran out before its turn; raise --total-budget";

  /** The most important first. */
  public enum Verdict {
    DIFFERENT,
    OPEN,
    SAME;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What differs, the most important first. */
  public enum Kind {
    NEW_FAULT,
    REMOVED,
    EXCEPTION,
    EXIT,
    RESULT,
    MEMORY,
    CALLS,
    OUTPUT,
    FIXED_FAULT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** A function, with its file from the project's root. */
  public record Place(String name, String file, int line) {}

  /**
   * One input with both results.
   *
   * @param what empty for the result of the call
   * @param test its file in the output folder; empty if none could be written
   */
  public record Difference(
      Kind kind, String input, String what, String was, String now, String test) {
    public String text() {
      return "%s: %swas %s, now %s".formatted(input, what.isEmpty() ? "" : what + " ", was, now);
    }

    public Difference in(String file) {
      return new Difference(kind, input, what, was, now, file);
    }
  }

  /**
   * A function whose meaning may have changed.
   *
   * @param certificate its file in the output folder; or empty
   * @param counts what is known of an open one, by the names of the schema
   */
  public record Compared(
      Place place,
      Verdict verdict,
      String reason,
      List<Difference> differences,
      String certificate,
      Map<String, Long> counts) {
    public static Compared same(Place place, String reason, String certificate) {
      return new Compared(place, Verdict.SAME, reason, List.of(), certificate, Map.of());
    }

    public static Compared open(Place place, String reason, Map<String, Long> counts) {
      return new Compared(place, Verdict.OPEN, reason, List.of(), "", new TreeMap<>(counts));
    }

    public static Compared different(Place place, String reason, Collection<Difference> found) {
      return new Compared(
          place,
          Verdict.DIFFERENT,
          reason,
          found.stream().sorted(Comparator.comparing(Difference::kind)).toList(),
          "",
          Map.of());
    }

    /**
     * A function whose examples may call other changed functions first.
     *
     * @param explained whether one of those differs itself, so that the examples say nothing new
     */
    public static Compared after(
        Place place, List<String> setUp, boolean explained, List<Difference> found) {
      String others = "the changed " + String.join(", ", setUp);
      return explained
          ? open(place, "it differed only after calls of " + others, Map.of())
          : different(place, setUp.isEmpty() ? "" : "compared together with " + others, found);
    }

    /**
     * A function that tests cannot call, with the examples of a caller.
     *
     * @param shared whether they may stem from another edited function
     */
    public static Compared through(
        Place place, String caller, boolean shared, List<Difference> found) {
      return shared
          ? open(place, caller + " is different, but another change may be the cause", Map.of())
          : different(place, "compared through " + caller, found);
    }

    public static Compared removed(Place place) {
      return different(
          place,
          "",
          List.of(new Difference(Kind.REMOVED, place.name(), "", "public", "removed", "")));
    }

    public String name() {
      return place.name();
    }

    public boolean hasNewFault() {
      return differences.stream().anyMatch(it -> it.kind() == Kind.NEW_FAULT);
    }

    /** The reason and the examples. */
    public List<String> details() {
      return Stream.concat(
              Stream.of(reason).filter(it -> !it.isEmpty()),
              differences.stream().map(Difference::text))
          .toList();
    }
  }

  public long count(Verdict verdict) {
    return functions.stream().filter(it -> it.verdict() == verdict).count();
  }

  public String summary() {
    return "%d different, %d open, %d same, %d added%s"
        .formatted(
            count(Verdict.DIFFERENT),
            count(Verdict.OPEN),
            count(Verdict.SAME),
            added.size(),
            errors.isEmpty() ? "" : "; the comparison is incomplete");
  }
}
