package org.farkas.rows;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Orders rows by their gain for the lines that they add to a file. */
@NullMarked
final class RowChoice {
  private static final int LINE_WIDTH = 100;

  /** A row has so many characters beside its values and its text. */
  private static final int FRAME_WIDTH = 24;

  /** A call in a row has so many beside the name of its function. */
  private static final int CALL_WIDTH = 20;

  /** So much distance from the samples is as hard to read as one more line. */
  private static final double DISTANCE_PER_LINE = 16;

  /** The head and the end of a function, and an empty line. */
  private static final int FRAME_LINES = 4;

  /** A row on a fixture can hold so many steps of its own. */
  private static final int INLINE_STEPS = 3;

  /** The first row of a body pays for its share among at most so many. */
  private static final int SHARING_ROWS = 2;

  /** The helpers for files, and for the log of callbacks, have about so many lines. */
  private static final int LINES_FOR_FILES = 45;

  private static final int LINES_FOR_CALLBACKS = 80;

  private static final double KILL_WEIGHT = 2;

  /** Without a row for such a goal, a whole getter could be wrong. */
  private static final double VIEW_WEIGHT = 60;

  private final Subject subject;
  private final RowCosts costs;
  private final BitSet reached = new BitSet();
  private final List<Pick> picks = new ArrayList<>();
  private final PriorityQueue<Offer> queue = new PriorityQueue<>();

  /**
   * A chosen row.
   *
   * @param worth its gain for each line that it costs a reader
   */
  record Pick(Row row, double worth) {}

  /** Code that rows share. Its sample is chosen with the first of them. */
  private static final class Shared {
    final List<Candidate> users = new ArrayList<>();
    int lines;
    @Nullable Candidate sample;
    boolean isOpen;
  }

  private static final class Candidate {
    final Row row;
    final int order;
    final List<Shared> needs = new ArrayList<>();
    double effort;
    boolean isChosen;

    /** Whether it only calls getters that a view calls too. */
    boolean onlyRepeatsView;

    Candidate(Row row, int order) {
      this.row = row;
      this.order = order;
    }
  }

  private record Offer(Candidate candidate, double worth) implements Comparable<Offer> {
    @Override
    public int compareTo(Offer other) {
      int byWorth = Double.compare(other.worth, worth);
      return byWorth != 0 ? byWorth : Integer.compare(candidate.order, other.candidate.order);
    }
  }

  private RowChoice(Subject subject, RowCosts costs) {
    this.subject = subject;
    this.costs = costs;
  }

  /** The rows that add a wanted goal or a kill to those before them, and the samples they need. */
  static List<Pick> of(List<Row> rows, Predicate<Row> isSample, Subject subject, RowCosts costs) {
    RowChoice choice = new RowChoice(subject, costs);
    choice.offer(
        Stream.concat(
                rows.stream().filter(isSample),
                costs.sorted(rows).stream().filter(isSample.negate()))
            .toList());
    while (!choice.queue.isEmpty()) {
      Offer best = choice.queue.remove();
      double worth = choice.worthOf(best.candidate);
      if (worth >= best.worth && worth > 0) {
        choice.choose(best.candidate, worth);
      } else if (worth > 0) {
        choice.queue.add(new Offer(best.candidate, worth));
      }
    }
    return choice.picks;
  }

  private void offer(List<Row> rows) {
    Map<Fixture, Shared> fixtures = new HashMap<>();
    Shared files = new Shared();
    files.lines = LINES_FOR_FILES;
    Shared log = new Shared();
    log.lines = LINES_FOR_CALLBACKS;
    List<Candidate> all = new ArrayList<>();
    for (Body body : Body.group(rows, subject.signatures())) {
      Shared function = new Shared();
      for (Row row : body.rows()) {
        Candidate each = new Candidate(row, all.size());
        Optional<Fixture> fixture = Fixture.of(row);
        int shared = fixture.map(it -> it.steps().size() + it.releases().size()).orElse(0);
        int own = row.steps().size() - shared;
        boolean isInline =
            body.sample().steps().size() - shared <= (fixture.isPresent() ? INLINE_STEPS : 1);
        if (fixture.isPresent()) {
          Shared macro = fixtures.computeIfAbsent(fixture.get(), _ -> new Shared());
          macro.lines = shared + FRAME_LINES + 2;
          macro.sample = own == 0 ? each : macro.sample;
          each.needs.add(macro);
        }
        if (!isInline) {
          function.lines =
              body.sample().steps().size() - shared + body.shows().size() / 2 + FRAME_LINES;
          each.needs.add(function);
        }
        if (row.has(Row.Trait.USES_FOLDER)) {
          each.needs.add(files);
        }
        if (row.shows().stream().anyMatch(it -> it.kind() == Show.Kind.CALLS)) {
          each.needs.add(log);
        }
        function.sample = function.sample == null ? each : function.sample;
        long width =
            FRAME_WIDTH
                + costs.width(row)
                + Math.min(row.probe().textSize(), RowCosts.MAX_TEXT)
                + (isInline ? callWidth(row) : 0);
        each.effort =
            (Math.ceilDiv(width, LINE_WIDTH) + (double) width / LINE_WIDTH) / 2
                + costs.distance(row) / DISTANCE_PER_LINE;
        each.onlyRepeatsView =
            fixture.isPresent()
                && own > 0
                && row.calls().stream()
                    .allMatch(it -> it.quiet() || subject.isInView(it.operation()));
        each.needs.forEach(it -> it.users.add(each));
        all.add(each);
      }
    }
    all.forEach(it -> queue.add(new Offer(it, worthOf(it))));
  }

  private int callWidth(Row row) {
    return row.calls().stream()
        .filter(it -> !it.quiet())
        .mapToInt(it -> CALL_WIDTH + subject.signatures().get(it.operation()).name().length())
        .sum();
  }

  private double worthOf(Candidate candidate) {
    if (candidate.isChosen) {
      return 0;
    }
    double gain = KILL_WEIGHT * candidate.row.kills().size();
    Goals goals = candidate.row.probe().goals();
    for (int i = 0; i < goals.size(); i++) {
      int goal = goals.get(i);
      boolean counts =
          candidate.onlyRepeatsView
              ? subject.isTarget(goal) && subject.isWanted(goal)
              : subject.isWanted(goal);
      if (counts && !reached.get(goal)) {
        gain += subject.isOfView(goal) ? VIEW_WEIGHT : 1;
      }
    }
    double effort = candidate.effort;
    for (Shared each : candidate.needs) {
      effort += each.isOpen ? 0 : (double) each.lines / Math.min(each.users.size(), SHARING_ROWS);
    }
    return gain / effort;
  }

  private void choose(Candidate candidate, double worth) {
    if (candidate.isChosen) {
      return;
    }
    candidate.isChosen = true;
    for (Shared each : candidate.needs) {
      if (!each.isOpen) {
        each.isOpen = true;
        if (each.sample != null) {
          choose(each.sample, worth);
        }
        each.users.forEach(it -> queue.add(new Offer(it, worthOf(it))));
      }
    }
    candidate.row.probe().goals().stream().forEach(reached::set);
    picks.add(new Pick(candidate.row, worth));
  }
}
