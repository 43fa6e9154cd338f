package org.farkas.frontend.clang.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.model.Decision;
import org.farkas.model.Evaluation;
import org.farkas.model.FlatDecision;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the decisions and switches of the reference, on which the results are based, in the text of
 * another compiler. Macros expand differently there, so they are matched by function, line and
 * structure. If a line has another number of them, none of them is matched.
 */
@NullMarked
final class SiteMatch {
  /** The reference has a statement inside glibc's {@code assert}, which other libraries lack. */
  private static final String FAILED_ASSERTION = "__assert_fail";

  private final MeasuredSource reference;
  private final LineTable lines;
  private final Map<Kind, List<Place>> wanted;

  /** The sites of the other text, with the ids of the reference. */
  final List<Site> sites = new ArrayList<>();

  /** The ids of the matched decisions. */
  final Set<Integer> decisions = new HashSet<>();

  /** The matched switches by their ids, with the values that the labels have in the other text. */
  final Map<Integer, SwitchInfo> switches = new HashMap<>();

  private record Kind(String function, String file, String structure) {}

  /** The lines on which a compiler may put a decision or a switch: those of a macro's use. */
  private record Place(int id, boolean isSwitch, int offset, int firstLine, int lastLine) {}

  SiteMatch(MeasuredSource reference, LineTable lines) {
    this.reference = reference;
    this.lines = lines;
    this.wanted =
        places(reference, new LineTable(reference.text()), UnaryOperator.identity(), true);
  }

  /**
   * Matches one function of the other text.
   *
   * @param name its name in the reference
   * @param markable by their offsets, the sites that can be instrumented
   */
  void add(MeasuredSource function, String name, Predicate<Integer> markable) {
    Map<Integer, Integer> decisionIds = new HashMap<>();
    Map<Integer, Integer> conditionIds = new HashMap<>();
    Map<Integer, Integer> switchIds = new HashMap<>();
    for (var entry : places(function, lines, _ -> name, false).entrySet()) {
      List<Place> found = entry.getValue().stream().filter(it -> markable.test(it.offset)).toList();
      pair(wanted.getOrDefault(entry.getKey(), List.of()), found)
          .forEach(
              (other, own) -> {
                if (!own.isSwitch) {
                  decisionIds.put(other.id, own.id);
                  List<Integer> from = function.model().decisions().get(other.id).conditions();
                  List<Integer> to = reference.model().decisions().get(own.id).conditions();
                  IntStream.range(0, from.size())
                      .forEach(i -> conditionIds.put(from.get(i), to.get(i)));
                } else if (addSwitch(function.model().switches().get(other.id), own.id)) {
                  switchIds.put(other.id, own.id);
                }
              });
    }
    decisions.addAll(decisionIds.values());
    for (Site site : function.sites()) {
      renumbered(site, decisionIds, conditionIds, switchIds).ifPresent(sites::add);
    }
  }

  private static Optional<Site> renumbered(
      Site site,
      Map<Integer, Integer> decisions,
      Map<Integer, Integer> conditions,
      Map<Integer, Integer> switches) {
    return switch (site) {
      case Site.Condition(int old, int start, int end, Site.Wrapping wrapping) ->
          Optional.ofNullable(conditions.get(old))
              .map(id -> new Site.Condition(id, start, end, wrapping));
      case Site.Statement(int old, int start, int end, boolean alone) ->
          Optional.ofNullable(conditions.get(old))
              .map(id -> new Site.Statement(id, start, end, alone));
      case Site.Decision(int old, int start, int end) ->
          Optional.ofNullable(decisions.get(old)).map(id -> new Site.Decision(id, start, end));
      case Site.Switch(int old, int start, int end) ->
          Optional.ofNullable(switches.get(old)).map(id -> new Site.Switch(id, start, end));
      default -> Optional.empty();
    };
  }

  /** Each label must keep its line or its value. A name such as {@code EINVAL} keeps its line. */
  private boolean addSwitch(SwitchInfo other, int id) {
    SwitchInfo own = reference.model().switches().get(id);
    for (int i = 0; i < own.cases().size(); i++) {
      SwitchInfo.CaseLabel label = own.cases().get(i);
      SwitchInfo.CaseLabel twin = other.cases().get(i);
      int line = lines.origin(lines.offsetOf(twin.where().line())).line();
      if (label.low() != twin.low() && label.where().line() != line) {
        return false;
      }
    }
    switches.put(
        id,
        new SwitchInfo(
            id,
            own.function(),
            own.where(),
            own.text(),
            other.widthBits(),
            other.signed(),
            other.cases(),
            Evaluation.RUN_TIME));
    return true;
  }

  /** Pairs the places in each group of overlapping lines, in their order. */
  private static Map<Place, Place> pair(List<Place> wanted, List<Place> found) {
    Map<Place, Place> pairs = new HashMap<>();
    List<Place> sorted = wanted.stream().sorted(Comparator.comparingInt(Place::firstLine)).toList();
    int next = 0;
    while (next < sorted.size()) {
      int start = next;
      int firstLine = sorted.get(start).firstLine;
      int end = firstLine;
      while (next < sorted.size() && sorted.get(next).firstLine <= end) {
        end = Math.max(end, sorted.get(next++).lastLine);
      }
      int lastLine = end;
      List<Place> own =
          sorted.subList(start, next).stream().sorted(Comparator.comparingInt(Place::id)).toList();
      List<Place> others =
          found.stream()
              .filter(each -> firstLine <= each.firstLine && each.firstLine <= lastLine)
              .toList();
      if (own.size() == others.size()) {
        IntStream.range(0, own.size()).forEach(i -> pairs.put(others.get(i), own.get(i)));
      }
    }
    return pairs;
  }

  private static Map<Kind, List<Place>> places(
      MeasuredSource source, LineTable lines, UnaryOperator<String> names, boolean isReference) {
    Map<Integer, Site> conditions = new HashMap<>();
    Map<Integer, Site> operands = new HashMap<>();
    for (Site site : source.sites()) {
      switch (site) {
        case Site.Condition each -> conditions.put(each.id(), site);
        case Site.Statement each -> conditions.put(each.id(), site);
        case Site.Switch each -> operands.put(each.id(), site);
        default -> {}
      }
    }
    Map<Kind, List<Place>> places = new HashMap<>();
    for (Decision each : source.model().decisions()) {
      List<Site> own =
          each.conditions().stream().flatMap(id -> Stream.ofNullable(conditions.get(id))).toList();
      boolean counts =
          !own.isEmpty()
              && (isReference
                  ? !source.text().startsWith(FAILED_ASSERTION, own.getFirst().start())
                  : !isSystemMacro(each, own, source.text(), lines));
      if (counts) {
        int offset = own.getFirst().start();
        SourceSpan origin = lines.origin(offset);
        places
            .computeIfAbsent(
                new Kind(names.apply(each.function()), origin.file(), structure(each)),
                _ -> new ArrayList<>())
            .add(place(each.id(), false, offset, origin, isReference ? each.where() : origin));
      }
    }
    for (SwitchInfo each : source.model().switches()) {
      int offset = Objects.requireNonNull(operands.get(each.id())).start();
      SourceSpan origin = lines.origin(offset);
      String labels =
          each.cases().stream().map(SwitchInfo.CaseLabel::isDefault).toList().toString();
      places
          .computeIfAbsent(
              new Kind(names.apply(each.function()), origin.file(), labels), _ -> new ArrayList<>())
          .add(place(each.id(), true, offset, origin, isReference ? each.where() : origin));
    }
    return places;
  }

  private static Place place(
      int id, boolean isSwitch, int offset, SourceSpan origin, SourceSpan written) {
    boolean sameFile = LineTable.baseName(written.file()).equals(origin.file());
    int line = sameFile ? written.line() : origin.line();
    return new Place(
        id, isSwitch, offset, Math.min(line, origin.line()), Math.max(line, origin.line()));
  }

  private static String structure(Decision decision) {
    FlatDecision tree = FlatDecision.of(decision.tree());
    return IntStream.range(0, tree.size())
        .mapToObj(i -> tree.node(i).getClass().getSimpleName())
        .collect(Collectors.joining(" ", decision.kind() + " ", ""));
  }

  /**
   * Whether a system header spells its operator or its end, as for {@code assert}. It is then no
   * target.
   */
  private static boolean isSystemMacro(
      Decision decision, List<Site> conditions, String text, LineTable lines) {
    return switch (decision.kind()) {
      case CONDITIONAL_OPERATOR -> lines.isSystemText(next("?", text, conditions.getLast().end()));
      case EXPRESSION -> lines.isSystemText(next("&|", text, conditions.getFirst().end()));
      case STATEMENT -> lines.isSystemText(conditions.getFirst().end() - 1);
      default -> false;
    };
  }

  private static int next(String characters, String text, int from) {
    int at = from;
    while (at < text.length() && characters.indexOf(text.charAt(at)) < 0) {
      at = text.charAt(at) == '#' ? Math.max(at + 1, text.indexOf('\n', at)) : at + 1;
    }
    return at;
  }
}
