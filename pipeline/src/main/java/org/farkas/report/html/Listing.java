package org.farkas.report.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TruthTable;
import org.jspecify.annotations.NullMarked;

/** Cuts source lines into highlighted pieces, with a link on each condition and target. */
@NullMarked
final class Listing {
  private static final int MAX_TAG_TEXT = 12;

  private final FileCoverage file;
  private final List<String> classes;
  private final SortedMap<Integer, List<Mark>> marks = new TreeMap<>();
  private final Map<Integer, List<TargetResult>> targets = new HashMap<>();

  /**
   * A source line.
   *
   * @param score such as {@code 5/6}; empty if it has no targets
   * @param tags links that have no place in the text, and follow it
   */
  record Line(int number, Status status, String score, List<Piece> pieces, List<Mark> tags) {}

  /** Text, and the link on it if there is one. */
  record Piece(Optional<Mark> mark, List<Token> tokens) {}

  /** Characters of one class of {@link Highlighter}; an empty class is plain text. */
  record Token(String style, String text) {}

  /**
   * A link to a panel.
   *
   * @param style the slug of a status, {@code finding} or {@code graph}
   * @param text to find in the line
   * @param label shown if the text is not found
   * @param condition whether it is a condition, for which the name of its macro may stand
   */
  record Mark(
      String panel,
      String style,
      String title,
      int column,
      String text,
      String label,
      boolean condition) {}

  private Listing(FileCoverage file) {
    this.file = file;
    this.classes = Highlighter.classes(file.name(), file.source().lines());
  }

  /** All lines; without the source, those that have marks. */
  static List<Line> of(FileCoverage file) {
    Listing listing = new Listing(file);
    // Conditions come first, so that a statement around them does not take their place.
    file.sites().forEach(listing::addConditions);
    file.sites().stream().filter(site -> site.table().isEmpty()).forEach(listing::addSite);
    file.targets()
        .forEach(
            each -> listing.targets.computeIfAbsent(each.line(), _ -> new ArrayList<>()).add(each));
    for (Fault each : file.findings()) {
      listing.add(
          each.line(), new Mark(each.id(), "finding", each.message(), 0, "", each.kind(), false));
    }
    for (FunctionCoverage each : file.functions()) {
      if (!each.blocks().isEmpty()) {
        String title = "control-flow graph of " + each.name();
        listing.add(each.line(), new Mark(each.id(), "graph", title, 0, "", "graph", false));
      }
    }
    return IntStream.concat(
            IntStream.rangeClosed(1, file.source().lines().size()),
            listing.marks.keySet().stream().mapToInt(Integer::intValue))
        .distinct()
        .sorted()
        .mapToObj(listing::line)
        .toList();
  }

  private void addConditions(Site site) {
    for (TruthTable.Column column : site.table().map(TruthTable::columns).orElse(List.of())) {
      List<TargetResult> own =
          site.targets().stream()
              .filter(
                  each -> each.condition().isEmpty() || each.condition().equals(column.letter()))
              .toList();
      add(column.line(), mark(site, own, column.column(), column.text(), column.text()));
    }
  }

  /** Each mutant that is not killed follows its line; the others are only counted. */
  private void addMutants(Site site) {
    Map<Boolean, List<TargetResult>> byKill =
        site.targets().stream()
            .collect(Collectors.partitioningBy(each -> each.status() == Status.COVERED));
    List<TargetResult> killed = byKill.getOrDefault(true, List.of());
    if (!killed.isEmpty()) {
      add(site.line(), mark(site, killed, 0, "", killed.size() + " killed"));
    }
    for (TargetResult each : byKill.getOrDefault(false, List.of())) {
      add(
          site.line(),
          mark(
              site,
              List.of(each),
              0,
              "",
              each.verdict() + ": " + each.text() + " " + each.outcome()));
    }
  }

  private void addSite(Site site) {
    if (site.targets().stream().anyMatch(TargetResult::mutant)) {
      addMutants(site);
      return;
    }
    boolean hasSource = !file.source().line(site.line()).isEmpty();
    String label =
        !hasSource || site.kind().equals("case")
            ? site.text()
            : site.kind() + (site.text().length() <= MAX_TAG_TEXT ? " " + site.text() : "");
    // Without a column, only the kind is certain to describe the place.
    add(
        site.line(),
        mark(site, site.targets(), site.column(), site.column() == 0 ? "" : site.text(), label));
  }

  private static Mark mark(
      Site site, List<TargetResult> own, int column, String text, String label) {
    Status status = Status.worst(own.stream().map(TargetResult::status));
    String title =
        own.stream()
            .limit(4)
            .map(each -> each.goal() + ": " + each.verdict())
            .collect(Collectors.joining("; "));
    return new Mark(site.id(), status.slug(), title, column, text, label, site.table().isPresent());
  }

  private void add(int line, Mark mark) {
    marks.computeIfAbsent(line, _ -> new ArrayList<>()).add(mark);
  }

  private Line line(int number) {
    String text = file.source().line(number);
    String styles = text.isEmpty() ? "" : classes.get(number - 1);
    SortedMap<TextSpan, Mark> placed = new TreeMap<>(Comparator.comparingInt(TextSpan::start));
    List<Mark> tags = new ArrayList<>();
    for (Mark mark : marks.getOrDefault(number, List.of())) {
      int from = placed.isEmpty() ? 0 : placed.lastKey().end();
      Optional<TextSpan> span =
          mark.text().isEmpty()
              ? Optional.empty()
              : mark.column() == 0
                  ? TextSpan.search(text, styles, from, mark.text())
                  : TextSpan.at(
                      text,
                      file.source().index(number, mark.column()),
                      mark.text(),
                      mark.condition());
      span.filter(each -> placed.keySet().stream().noneMatch(each::overlaps))
          .ifPresentOrElse(each -> placed.put(each, mark), () -> tags.add(mark));
    }
    List<Piece> pieces = new ArrayList<>();
    int done = 0;
    for (Map.Entry<TextSpan, Mark> each : placed.entrySet()) {
      TextSpan span = each.getKey();
      pieces.add(new Piece(Optional.empty(), tokens(text, styles, done, span.start())));
      pieces.add(
          new Piece(Optional.of(each.getValue()), tokens(text, styles, span.start(), span.end())));
      done = span.end();
    }
    pieces.add(new Piece(Optional.empty(), tokens(text, styles, done, text.length())));
    List<TargetResult> own = targets.getOrDefault(number, List.of());
    long covered = own.stream().filter(each -> each.status() == Status.COVERED).count();
    return new Line(
        number,
        Status.worst(own.stream().map(TargetResult::status)),
        own.isEmpty() ? "" : covered + "/" + own.size(),
        pieces,
        tags);
  }

  private static List<Token> tokens(String text, String styles, int from, int to) {
    List<Token> tokens = new ArrayList<>();
    int start = from;
    for (int end = from + 1; end <= to; end++) {
      if (end == to || styles.charAt(end) != styles.charAt(start)) {
        tokens.add(
            new Token(styles.substring(start, start + 1).strip(), text.substring(start, end)));
        start = end;
      }
    }
    return tokens;
  }
}
