package org.farkas.rows;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.jspecify.annotations.NullMarked;

/**
 * Turns what a search has found into rows. It starts from samples and fixtures, and changes one
 * thing in them at a time. Only for the goals that these rows miss, it shrinks the found lists.
 */
@NullMarked
public final class RowFinder {
  private static final int BATCH = 600;

  /** The variations end after so many batches without a gain. */
  private static final int PATIENCE = 3;

  /** A found list is shrunk for a goal if the row of that goal costs more than this. */
  private static final int GOOD_COST = 170;

  private static final int MAX_TRANSPLANTED = 400;
  private static final int MAX_DISTANCE = 38;
  private static final int MAX_OWN_STEPS = 9;
  private static final int MAX_WIDTH = 420;

  /** A row that adds less for each line stays in the output folder. */
  private static final double LEAST_WORTH = 0.3;

  /** A row that adds so much for each line is nearly sure to be installed. */
  private static final double GREAT_WORTH = 1;

  private static final int EXTRA_KILLERS = 60;

  /** A step that must be done has at least this time, however short the budget is. */
  private static final long LEAST_MILLIS = 1_500;

  private final Subject subject;
  private final RowCosts costs;
  private final RowPool pool;
  private final SplittableRandom random;
  private List<Samples.Reader> readers = List.of();

  /** A list of steps that a search has found, with its goals. */
  public record Found(List<Step> steps, Goals goals) {}

  /**
   * The chosen rows.
   *
   * @param readable those of them that a person can follow, the best ones first
   * @param worthy those of these that add enough for their lines in a new file
   * @param unpolished how many the time was too short to shrink
   */
  public record Result(List<Row> all, List<Row> readable, List<Row> worthy, int unpolished) {}

  public RowFinder(Subject subject, Vocabulary vocabulary, long seed) {
    this.subject = subject;
    this.costs = new RowCosts(subject.signatures(), vocabulary);
    this.pool = new RowPool(subject, costs);
    this.random = new SplittableRandom(seed);
  }

  /** The found lists come with the cheapest first. */
  public Result find(List<Found> found, long millis, long mutantMillis, EarlyTrial trial) {
    long start = subject.nowMillis();
    Outputs outputs =
        Outputs.of(
            subject,
            found.stream().map(Found::steps).toList(),
            Math.max(LEAST_MILLIS / 3, millis / 10));
    pool.normalise(outputs::cleared);
    List<List<Step>> lists = found.stream().map(Found::steps).map(outputs::cleared).toList();
    Templates templates = new Templates(subject.signatures(), lists);
    Variations variations = new Variations(costs, templates, random);
    offerStarts(templates, lists, Math.max(LEAST_MILLIS, millis / 3));
    log("samples and fixtures", start);
    vary(variations, start + millis * 2 / 5);
    graft(millis / 8);
    log("variations", start);
    addFound(found, Math.max(4 * LEAST_MILLIS, millis));
    trial.start(firstOfEachOperation());
    int unpolished = shrink(Math.max(start + millis * 4 / 5, subject.nowMillis() + millis / 4));
    log("shrinking", start);
    graft(millis / 12);
    vary(variations, start + millis * 9 / 10);
    shrink(Math.max(start + millis, subject.nowMillis() + millis / 10));

    if (pool.forbid(trial.faultyOperations())) {
      replaceForbidden(found, Math.max(LEAST_MILLIS, millis / 3));
    }
    List<Row> rows = subject.hasMutants() ? withKills(mutantMillis) : pool.rows();
    log("mutants", start);
    Result result =
        choose(
            rows.stream().filter(it -> pool.allows(it.steps())).toList(),
            new LateEffects(subject, costs, templates),
            unpolished,
            millis);
    log("the choice", start);
    return result;
  }

  /** The cheapest rows that together have all operations of the pool. */
  private List<Row> firstOfEachOperation() {
    Set<Integer> seen = new HashSet<>();
    return costs.sorted(pool.rows()).stream()
        .filter(it -> seen.addAll(operationsOf(it.steps())))
        .toList();
  }

  /** Looks for other rows with the goals of those that the pool has dropped. */
  private void replaceForbidden(List<Found> found, long millis) {
    List<Found> allowed = found.stream().filter(it -> pool.allows(it.steps())).toList();
    List<List<Step>> lists = allowed.stream().map(Found::steps).toList();
    Templates templates = new Templates(subject.signatures(), lists);
    offerStarts(templates, lists, millis);
    addFound(allowed, millis);
    vary(new Variations(costs, templates, random), subject.nowMillis() + millis);
    shrink(subject.nowMillis() + millis);
  }

  private void log(String phase, long start) {
    DebugLog.log(
        "rows after %s: %d with %d goals, at %d ms",
        phase,
        pool.rows().size(),
        IntStream.range(0, subject.goalCount())
            .filter(it -> subject.isWanted(it) && pool.costOf(it) < Integer.MAX_VALUE)
            .count(),
        subject.nowMillis() - start);
  }

  private void offerStarts(Templates templates, List<List<Step>> found, long millis) {
    List<List<Step>> plain = new ArrayList<>(templates.all());
    templates.all().forEach(it -> plain.add(templates.withOrdinaryValues(it, 0, 0, 1)));
    pool.offer(plain, millis / 6);
    readers = new Samples(subject, pool, costs.vocabulary(), random).offer(templates, millis / 3);
    Fixtures fixtures = new Fixtures(subject, costs, templates);
    List<Row> objects = fixtures.find(found, pool.rows(), millis / 3);
    objects.forEach(pool::pin);
    // If no other row uses such a fixture, its call is better as a row of the usual body.
    subject
        .confirm(
            objects.stream()
                .filter(it -> it.calls().size() == 1)
                .map(it -> it.steps().stream().map(Step::heard).toList())
                .toList(),
            millis / 10)
        .stream()
        .flatMap(Optional::stream)
        .forEach(pool::pin);
    pool.offer(fixtures.uses(objects, found.stream().limit(MAX_TRANSPLANTED).toList()), millis / 4);
  }

  /** Of a few rows, the cheaper ones are varied more often. */
  private void vary(Variations variations, long end) {
    for (int idle = 0; idle < PATIENCE && subject.nowMillis() < end; ) {
      List<Row> rows = costs.sorted(pool.rows());
      variations.learn(rows);
      List<List<Step>> batch = new ArrayList<>();
      while (batch.size() < BATCH && !rows.isEmpty()) {
        int index = random.nextInt(rows.size());
        Row parent = rows.get(random.nextBoolean() ? index : random.nextInt(index + 1));
        List<Step> child = variations.of(parent.steps());
        batch.add(random.nextInt(4) == 0 && !child.isEmpty() ? variations.of(child) : child);
      }
      long left = Math.max(end - subject.nowMillis(), LEAST_MILLIS / 10);
      idle = pool.offer(batch, left) > 0 ? 0 : idle + 1;
    }
  }

  /** Mixes the rows that show parts of views, until they show no further part. */
  private void graft(long millis) {
    long end = subject.nowMillis() + millis;
    Grafts grafts = new Grafts(subject.signatures(), random);
    Set<Row> grafted = identitySet(List.of());
    while (subject.nowMillis() < end) {
      List<Row> rows =
          pool.rows().stream()
              .filter(it -> isReadable(it) && pool.goalsOf(it).stream().anyMatch(subject::isOfView))
              .toList();
      List<Row> fresh = rows.stream().filter(grafted::add).toList();
      if (pool.offer(grafts.of(fresh, rows), end - subject.nowMillis()) == 0) {
        return;
      }
    }
  }

  /**
   * Adds the lists that have goals without a good row. Their data also goes to the best readers.
   */
  private void addFound(List<Found> found, long millis) {
    BitSet taken = new BitSet();
    List<List<Step>> needed = new ArrayList<>();
    for (Found each : found) {
      int cost = Math.max(GOOD_COST, costs.of(each.steps));
      int known = taken.cardinality();
      each.goals.stream()
          .filter(it -> subject.isWanted(it) && pool.costOf(it) > cost)
          .forEach(taken::set);
      if (taken.cardinality() > known) {
        needed.add(each.steps);
      }
    }
    subject.confirm(needed, millis).stream().flatMap(Optional::stream).forEach(pool::add);
    pool.offer(needed, millis / 4);
    List<String> texts =
        needed.stream()
            .flatMap(List::stream)
            .flatMap(it -> it.arguments().stream())
            .map(Argument::data)
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList();
    pool.offer(
        readers.stream().flatMap(it -> texts.stream().map(it::with)).toList(), LEAST_MILLIS / 3);
  }

  /** Shrinks each row while it keeps its own goals. Returns how many it had no time for. */
  private int shrink(long end) {
    List<Row> rows =
        pool.rows().stream()
            .filter(it -> !pool.goalsOf(it).isEmpty() && !pool.isPinned(it))
            .toList();
    List<BitSet> purposes = rows.stream().map(pool::goalsOf).toList();
    List<List<Step>> shrunk =
        new Shrinker(costs, false)
            .shrink(
                rows.stream().map(Row::steps).toList(),
                attempts -> {
                  Iterator<Optional<Probe>> probes =
                      subject
                          .probe(
                              attempts.stream().map(Shrinker.Attempt::steps).toList(),
                              end - subject.nowMillis())
                          .iterator();
                  return attempts.stream()
                      .map(
                          it ->
                              serves(probes.next(), rows.get(it.index()), purposes.get(it.index())))
                      .toList();
                },
                () -> subject.nowMillis() < end);
    boolean isLate = subject.nowMillis() >= end;
    Map<Boolean, List<Integer>> changed =
        IntStream.range(0, rows.size())
            .boxed()
            .collect(Collectors.partitioningBy(i -> !shrunk.get(i).equals(rows.get(i).steps())));
    subject
        .confirm(
            changed.getOrDefault(true, List.of()).stream().map(shrunk::get).toList(), LEAST_MILLIS)
        .stream()
        .flatMap(Optional::stream)
        .forEach(pool::add);
    return isLate
        ? (int)
            changed.getOrDefault(false, List.of()).stream()
                .filter(i -> !isReadable(rows.get(i)))
                .count()
        : 0;
  }

  private static boolean serves(Optional<Probe> probe, Row whole, BitSet purpose) {
    return probe
        .filter(it -> it.goals().containsAll(purpose) && it.textSize() > 0)
        .filter(
            it ->
                it.failures() + it.oddities()
                    <= whole.probe().failures() + whole.probe().oddities())
        .isPresent();
  }

  /** Whether a person can follow a row, and a project's own build can run it. */
  private boolean isReadable(Row row) {
    return row.tolerated().isEmpty()
        && !row.has(Row.Trait.USES_STUBS)
        && !row.has(Row.Trait.LEAKS_EXCEPTION)
        && row.calls().size() - row.fixtureSize() <= MAX_OWN_STEPS
        && costs.distance(row) <= MAX_DISTANCE
        && costs.width(row) + row.probe().textSize() <= MAX_WIDTH;
  }

  /**
   * A mutant counts for the first row that kills it. So the most valuable rows come first, and then
   * the cheap variations of them, which need no further body.
   */
  private List<Row> withKills(long millis) {
    long end = subject.nowMillis() + millis * 9 / 10;
    List<Row> rows = pool.rows();
    List<RowChoice.Pick> picks = picksOf(rows);
    List<Row> first = rowsOf(picks.stream().filter(it -> it.worth() >= GREAT_WORTH).toList());
    Set<List<Integer>> bodies =
        first.stream().map(it -> operationsOf(it.steps())).collect(Collectors.toSet());
    Map<Boolean, List<List<Step>>> variants =
        pool.variants().stream()
            .collect(Collectors.partitioningBy(it -> bodies.contains(operationsOf(it))));
    Set<Row> isFirst = identitySet(first);
    Map<Boolean, List<Row>> rest =
        Stream.concat(rowsOf(picks).stream(), costs.sorted(rows).stream())
            .filter(isFirst::add)
            .collect(Collectors.partitioningBy(this::isReadable));

    List<Row> all = new ArrayList<>(challenged(first, millis / 4));
    all.addAll(killers(variants.getOrDefault(true, List.of()), millis / 8));
    all.addAll(challenged(rest.getOrDefault(true, List.of()), millis / 6));
    all.addAll(killers(variants.getOrDefault(false, List.of()), millis / 10));
    all.addAll(challenged(rest.getOrDefault(false, List.of()), (end - subject.nowMillis()) / 2));
    all.addAll(subject.searchKillers(picks.size() / 2 + EXTRA_KILLERS, end - subject.nowMillis()));
    return recounted(all, millis / 5);
  }

  /** The readable rows meet all killed mutants again, in the order in which they are installed. */
  private List<Row> recounted(List<Row> rows, long millis) {
    subject.revive(rows.stream().flatMap(it -> it.kills().stream()).distinct().toList());
    List<Row> order = rowsOf(picksOf(rows));
    Iterator<Optional<Row>> killers =
        subject.kill(order.stream().map(Row::steps).toList(), millis).iterator();
    IdentityHashMap<Row, List<Integer>> credits = new IdentityHashMap<>();
    order.forEach(row -> killers.next().ifPresent(it -> credits.put(row, it.kills())));
    Set<Integer> moved =
        credits.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    return rows.stream()
        .map(
            row ->
                row.withKills(
                    Stream.concat(
                            credits.getOrDefault(row, List.of()).stream(),
                            row.kills().stream().filter(it -> !moved.contains(it)))
                        .toList()))
        .toList();
  }

  private List<RowChoice.Pick> picksOf(List<Row> rows) {
    return RowChoice.of(
        rows.stream().filter(this::isReadable).toList(), pool::isPinned, subject, costs);
  }

  private static List<Integer> operationsOf(List<Step> steps) {
    return Steps.calls(steps).stream().map(Step::operation).toList();
  }

  private List<Row> killers(List<List<Step>> lists, long millis) {
    return subject.kill(lists, millis).stream().flatMap(Optional::stream).toList();
  }

  private List<Row> challenged(List<Row> rows, long millis) {
    Iterator<Optional<Row>> killers =
        subject.kill(rows.stream().map(Row::steps).toList(), millis).iterator();
    return rows.stream()
        .map(row -> killers.next().map(it -> row.withKills(it.kills())).orElse(row))
        .toList();
  }

  private static List<Row> rowsOf(List<RowChoice.Pick> picks) {
    return picks.stream().map(RowChoice.Pick::row).toList();
  }

  private static Set<Row> identitySet(Collection<Row> rows) {
    Set<Row> all = Collections.newSetFromMap(new IdentityHashMap<>());
    all.addAll(rows);
    return all;
  }

  private Result choose(List<Row> rows, LateEffects effects, int unpolished, long millis) {
    List<RowChoice.Pick> picks = picksOf(rows);
    List<Row> chosen = new ArrayList<>(rowsOf(picks));
    Set<Row> isChosen = identitySet(chosen);
    BitSet reached = new BitSet();
    chosen.forEach(it -> it.probe().goals().stream().forEach(reached::set));
    // A costly row often has the goals of cheaper ones too.
    for (Row each : costs.sorted(rows).reversed()) {
      int cost = costs.of(each);
      boolean isNeeded =
          !each.kills().isEmpty()
              || each.probe().goals().stream()
                  .anyMatch(
                      it -> subject.isWanted(it) && !reached.get(it) && pool.costOf(it) >= cost);
      if (isNeeded && isChosen.add(each)) {
        chosen.add(each);
        each.probe().goals().stream()
            .filter(it -> pool.costOf(it) >= cost / 2)
            .forEach(reached::set);
      }
    }
    List<Row> late = effects.of(chosen, Math.max(LEAST_MILLIS / 3, millis / 8));
    DebugLog.log("%d rows show a late effect", late.size());
    late.stream().filter(it -> pool.allows(it.steps())).forEach(chosen::add);
    Iterator<Boolean> varies = subject.varies(chosen.stream().map(Row::steps).toList()).iterator();
    chosen.removeIf(_ -> varies.next());
    Set<Row> stable = identitySet(chosen);
    return new Result(
        new AllocationLoops(subject).of(chosen, Math.max(LEAST_MILLIS / 3, millis / 8)),
        withReadable(rowsOf(picks), late, stable),
        withReadable(
            rowsOf(picks.stream().filter(it -> it.worth() >= LEAST_WORTH).toList()), late, stable),
        unpolished);
  }

  private List<Row> withReadable(List<Row> rows, List<Row> more, Set<Row> stable) {
    return Stream.concat(rows.stream(), more.stream().filter(this::isReadable))
        .filter(stable::contains)
        .toList();
  }
}
