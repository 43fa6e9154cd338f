package org.farkas.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Finds realistic objects for the types of a library, on which rows then make their calls. */
@NullMarked
record Fixtures(Subject subject, RowCosts costs, Templates templates) {
  /** A fixture gets so many elements. */
  private static final int ELEMENTS = 3;

  /** The start of a fixture is common to this share of the found uses of its type. */
  private static final double LEAST_SHARE = 0.45;

  private static final int MAX_STEPS = 9;
  private static final int MAX_TYPES = 24;
  private static final int MAX_DISTANCE = 30;

  /** Numbers stay as they were found, or become small ones, or larger ones. */
  private static final int[] SCALES = {0, 1, 4};

  private static final int ROOMY_SCALE = 25;

  /** The view of a fixture is best if it has about so many characters. */
  private static final int GOOD_TEXT = 110;

  private static final int MAX_DATA = 90;

  /** Samples take at least so many paths through a function that makes its object from them. */
  private static final int PATHS_OF_A_PARSER = 5;

  /** The steps of a fixture, and its object. */
  private record Draft(List<Step> steps, Place object) {
    List<Step> quiet() {
      return Steps.calls(steps).stream()
          .map(it -> it.silenced(it.id() == object.step() ? 1L << object.part() : 0))
          .toList();
    }
  }

  /** The objects that a row's own calls may take. Of a fixture, they take only the watched one. */
  static List<Place> usableObjects(Templates templates, List<Step> steps) {
    return templates.objectsOf(steps).stream()
        .filter(it -> !steps.get(it.step()).quiet() || steps.get(it.step()).watches(it.part()))
        .toList();
  }

  /**
   * Returns rows without calls of their own: for each type a new object, and one with contents.
   *
   * @param found lists of the search, the cheapest ones first
   * @param near rows that are near to samples
   */
  List<Row> find(List<List<Step>> found, List<Row> near, long millis) {
    List<Integer> types =
        templates.all().stream()
            .flatMap(
                steps -> steps.getLast().sources().limit(1).map(it -> templates.typeOf(steps, it)))
            .filter(it -> it != Signature.NO_TYPE)
            .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
            .limit(MAX_TYPES)
            .map(Map.Entry::getKey)
            .toList();
    List<List<Step>> all = new ArrayList<>();
    for (int type : types) {
      long each = millis / types.size() / 2;
      List<Draft> starts = flawless(starts(type, found), each);
      Optional<Draft> parsed = parsed(type, near, PATHS_OF_A_PARSER);
      Optional<Draft> filled =
          parsed
              .filter(it -> it.object.step() == it.steps.size() - 1)
              .or(() -> filled(starts, each))
              .or(() -> parsed)
              .or(() -> parsed(type, near, 1));
      filled.ifPresent(it -> all.add(it.quiet()));
      starts.stream()
          .min(Comparator.comparingInt(it -> costs.of(it.steps)))
          .filter(it -> it.steps.stream().noneMatch(this::takesData) || filled.isEmpty())
          .ifPresent(it -> all.add(it.quiet()));
    }
    return subject.confirm(all, millis).stream().flatMap(Optional::stream).toList();
  }

  private boolean takesData(Step step) {
    List<Signature.Parameter> parameters = subject.signatures().get(step.operation()).parameters();
    return IntStream.range(0, parameters.size())
        .anyMatch(i -> parameters.get(i).isData(step.arguments().get(i)));
  }

  /** A structure or a stream that a row builds for one call is no fixture. */
  private boolean isArgument(Step maker) {
    return subject.signatures().get(maker.operation()).use() == Signature.Use.HELPER;
  }

  private Optional<Place> firstOf(int type, List<Step> steps) {
    return templates.objectsOf(steps).stream()
        .filter(it -> templates.typeOf(steps, it) == type)
        .findFirst();
  }

  /** The calls with which most uses of a type start, in a few forms. */
  private List<Draft> starts(int type, List<List<Step>> found) {
    Map<List<Integer>, List<Draft>> byOperations = new LinkedHashMap<>();
    int uses = 0;
    for (List<Step> steps : found) {
      List<Step> calls = Steps.calls(steps);
      Optional<Place> object =
          firstOf(type, calls)
              .filter(it -> calls.stream().flatMap(Step::sources).anyMatch(it::equals));
      if (object.isEmpty() || isArgument(calls.get(object.get().step()))) {
        continue;
      }
      uses++;
      for (int end = object.get().step() + 1; end < Math.min(calls.size(), MAX_STEPS); end++) {
        List<Step> start = calls.subList(0, end);
        byOperations
            .computeIfAbsent(start.stream().map(Step::operation).toList(), _ -> new ArrayList<>())
            .add(new Draft(start, object.get()));
      }
    }
    double common = LEAST_SHARE * uses;
    Comparator<List<Draft>> byUses = Comparator.comparingInt(List::size);
    // An object with a view gets its contents later. Another may need calls such as "open".
    List<Draft> chosen =
        byOperations.values().stream()
            .filter(it -> it.size() >= common && !subject.hasView(type))
            .max(Comparator.comparingInt(it -> it.getFirst().steps.size()))
            .or(() -> byOperations.values().stream().max(byUses))
            .orElse(List.of());
    List<Draft> drafts = new ArrayList<>();
    for (Draft each : chosen.stream().distinct().limit(2).toList()) {
      for (int scale : new int[] {ROOMY_SCALE, SCALES[2]}) {
        drafts.add(new Draft(templates.withOrdinaryValues(each.steps, 0, 0, scale), each.object));
      }
      drafts.add(each);
    }
    drafts.stream().findFirst().map(this::withBlankStorage).ifPresent(drafts::addFirst);
    return drafts;
  }

  /** Data that an object may change is often only its storage. */
  private Draft withBlankStorage(Draft draft) {
    List<Step> steps = draft.steps;
    for (Step step : draft.steps) {
      for (int i = 0; i < step.arguments().size(); i++) {
        Signature.Parameter parameter =
            subject.signatures().get(step.operation()).parameters().get(i);
        if (parameter.kind() == Signature.Kind.DATA
            && step.arguments().get(i).mode() == Argument.Mode.VALUE
            && !parameter.constant()
            && !parameter.isStream()) {
          steps =
              Steps.with(
                  steps,
                  steps
                      .get(step.id())
                      .with(i, Argument.of(Argument.Mode.VALUE, RowCosts.USUAL_BUFFER)));
        }
      }
    }
    return new Draft(steps, draft.object);
  }

  private List<Draft> flawless(List<Draft> drafts, long millis) {
    List<Optional<Row>> rows = subject.confirm(drafts.stream().map(Draft::quiet).toList(), millis);
    return IntStream.range(0, drafts.size())
        .filter(i -> rows.get(i).filter(it -> isWhole(it, drafts.get(i))).isPresent())
        .mapToObj(drafts::get)
        .distinct()
        .toList();
  }

  private boolean isWhole(Row row, Draft draft) {
    return row.probe().isFlawless()
        && row.calls().size() == draft.steps.size()
        && (!subject.hasView(templates.typeOf(draft.steps, draft.object))
            || row.hasShow(draft.object, Show.Kind.VALUE));
  }

  /** An object that a call makes from a sample, if samples take so many paths through that call. */
  private Optional<Draft> parsed(int type, List<Row> near, int leastPaths) {
    List<Row> rows =
        near.stream()
            .filter(
                it -> it.probe().isFlawless() && it.fixtureSize() == 0 && it.calls().size() <= 3)
            .filter(it -> costs.distance(it) <= MAX_DISTANCE / 3 && costs.width(it) <= MAX_DATA)
            .filter(it -> takesData(it.calls().getLast()))
            .filter(
                it ->
                    firstOf(type, it.steps())
                        .filter(place -> it.hasShow(place, Show.Kind.VALUE))
                        .isPresent())
            .toList();
    long paths = rows.stream().map(it -> it.probe().goals().size()).distinct().count();
    return rows.stream()
        .filter(it -> paths >= leastPaths && it.probe().textSize() <= 2 * GOOD_TEXT)
        .max(
            Comparator.comparingDouble(
                it ->
                    Math.min(it.probe().textSize(), GOOD_TEXT)
                        + it.probe().goals().size() / 2.0
                        - 4 * costs.distance(it)))
        .map(it -> new Draft(it.calls(), firstOf(type, it.steps()).orElseThrow()));
  }

  /** Repeats the call that adds most to the view of a new object, with different values. */
  private Optional<Draft> filled(List<Draft> starts, long millis) {
    List<List<Draft>> series = new ArrayList<>();
    for (Draft start : starts.stream().limit(2).toList()) {
      for (List<Step> donor : templates.all()) {
        if (!subject.signatures().get(donor.getLast().operation()).pure()) {
          IntStream.of(SCALES).forEach(it -> series.add(grown(start, donor, it)));
        }
      }
    }
    List<List<Draft>> possible = series.stream().filter(it -> !it.isEmpty()).distinct().toList();
    List<Optional<Probe>> probes =
        subject.probe(possible.stream().flatMap(List::stream).map(Draft::quiet).toList(), millis);
    SortedMap<Double, Draft> rated = new TreeMap<>(Comparator.reverseOrder());
    for (int i = 0; i < possible.size(); i++) {
      List<Probe> own =
          probes.subList(i * (ELEMENTS + 1), (i + 1) * (ELEMENTS + 1)).stream()
              .flatMap(Optional::stream)
              .filter(Probe::isFlawless)
              .toList();
      if (own.stream().map(Probe::textHash).distinct().count() > ELEMENTS) {
        Draft last = possible.get(i).getLast();
        long growth = own.getLast().textSize() - own.get(1).textSize();
        List<Argument> given = last.steps.getLast().arguments();
        // Equal elements hide mistakes in their order.
        boolean repeats =
            given.size() > 1 && given.equals(possible.get(i).get(1).steps.getLast().arguments());
        rated.putIfAbsent(
            (repeats ? 0 : Math.min(growth, GOOD_TEXT / 8)) - costs.of(last.steps) / 40.0, last);
      }
    }
    return flawless(rated.values().stream().limit(8).toList(), millis).stream().findFirst();
  }

  /** A start, and the same after each repetition of a call; empty if the call does not fit. */
  private List<Draft> grown(Draft start, List<Step> donor, int scale) {
    List<Draft> all = new ArrayList<>(List.of(start));
    for (int round = 0; round < ELEMENTS; round++) {
      List<Step> before = all.getLast().steps;
      Optional<List<Step>> after =
          templates.transplant(before, List.of(start.object), donor, donor.size() - 1);
      if (after.isEmpty() || after.get().size() > MAX_STEPS + ELEMENTS) {
        return List.of();
      }
      all.add(
          new Draft(
              templates.withOrdinaryValues(after.get(), before.size(), round, scale),
              start.object));
    }
    return all;
  }

  /** The calls of the templates, and the ends of found lists, on each fixture. */
  List<List<Step>> uses(List<Row> fixtures, List<List<Step>> found) {
    List<List<Step>> all = new ArrayList<>();
    for (Row fixture : fixtures) {
      List<Step> steps = fixture.steps();
      List<Place> objects = usableObjects(templates, steps);
      for (List<Step> donor : templates.all()) {
        for (List<Step> each :
            templates.transplant(steps, objects, donor, donor.size() - 1).stream().toList()) {
          all.add(each);
          IntStream.of(0, ELEMENTS)
              .forEach(
                  it -> all.add(templates.withOrdinaryValues(each, fixture.calls().size(), it, 1)));
        }
      }
    }
    for (List<Step> each : found) {
      List<Step> donor = Steps.calls(each);
      for (Row fixture : fixtures) {
        List<Place> objects = usableObjects(templates, fixture.steps());
        for (int from = Math.max(1, donor.size() - ELEMENTS); from < donor.size(); from++) {
          templates.transplant(fixture.steps(), objects, donor, from).ifPresent(all::add);
        }
      }
    }
    return all;
  }
}
