package org.farkas.jvm.oracle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Snapshots;
import org.farkas.jvm.agent.inputs.Futures;
import org.farkas.jvm.oracle.Probe.Source;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the assertions for a test. It looks ever deeper into the objects of the test, in runs with
 * and without the last call, and keeps the values that tell most.
 */
@NullMarked
public final class Observation {
  private static final int MAX_DEPTH = 4;

  /** The arguments of a fake's call lie up to four steps deep themselves. */
  private static final int MAX_DEPTH_OF_CALLS = 6;

  /** For each source, and again for changed state, so that a large object hides none of them. */
  private static final int MAX_PROBES = 160;

  private final Catalog catalog;
  private final Observers observers;
  private final Accidents accidents;
  private final AssertedCalls calls;
  private final Predicate<Expected> writable;

  /** Runs a sequence whose steps from a position on are observers. */
  public interface Runs {
    Messages.Result run(Sequence sequence, int regular);
  }

  /**
   * Assertions on a test.
   *
   * @param sequence its steps, followed by the observers that the checks need
   */
  public record Assertions(Sequence sequence, List<Check> checks) {}

  /**
   * What a test asserts, and what else it could assert.
   *
   * @param spare its sequence includes that of {@code chosen}
   */
  public record Result(Assertions chosen, Assertions spare) {}

  /** With {@code writable}, it asks whether a test can write a value as one expression. */
  public Observation(
      Catalog catalog, Accidents accidents, AssertedCalls calls, Predicate<Expected> writable) {
    this.catalog = catalog;
    this.observers = new Observers(catalog);
    this.accidents = accidents;
    this.calls = calls;
    this.writable = writable;
  }

  /**
   * Observes a test.
   *
   * @param setUp the run of all steps but the last
   */
  public Result of(Sequence test, Messages.Result setUp, Runs runs) {
    Messages.Result first = runs.run(test, test.size());
    boolean threw = first.end() == Messages.End.THREW;
    if (!(threw || first.end() == Messages.End.RETURNED) || setUp.end() != Messages.End.RETURNED) {
      Assertions none = new Assertions(test, List.of());
      return new Result(none, none);
    }
    ProbeExpander expander =
        new ProbeExpander(catalog, observers, calls, writable, new Candidate(test, first));
    List<Probe> roots = roots(test, first, setUp);
    boolean races = races(test, first);
    roots.removeIf(each -> races && each.source == Source.STATE);
    List<Probe> open = List.copyOf(roots);
    roots.addAll(races ? List.of() : expander.staticState());
    Set<Probe> known = new HashSet<>();
    for (int round = 0; round < MAX_DEPTH_OF_CALLS; round++) {
      Map<List<Object>, Integer> counts = new HashMap<>();
      Consumer<Probe> count = it -> counts.merge(List.of(it.source, it.changed()), 1, Integer::sum);
      roots.stream().flatMap(Probe::all).forEach(count);
      for (Probe each : open) {
        if (each.children.isEmpty()
            && (round < MAX_DEPTH || each.source == Source.CALL)
            && hasRoom(each, counts)) {
          expander.expand(each);
          each.all().skip(1).forEach(count);
        }
      }
      List<Probe> all = roots.stream().flatMap(Probe::all).filter(each -> each.depth > 0).toList();
      open =
          all.stream().filter(each -> !known.contains(each) && !View.CAST.is(each.step)).toList();
      if (all.size() == known.size() || !measure(test, all, first.end(), runs)) {
        break;
      }
      known.clear();
      known.addAll(all);
    }
    ProbeSelection selection =
        new ProbeSelection(observers, test, roots, each -> asserted(each, test));
    List<Probe> chosen = threw ? selection.commands() : selection.chosen();
    Assertions spare = spare(test, roots, chosen);
    return new Result(checked(test, first, roots, chosen, runs), spare);
  }

  /**
   * Whether another thread may still change the state, because the test has nothing to wait for.
   */
  private static boolean races(Sequence test, Messages.Result run) {
    return run.detail().equals(Futures.PENDING)
        && !Future.class.isAssignableFrom(test.steps().getLast().type().raw())
        && test.steps().stream()
            .noneMatch(it -> it.isFake() && Executor.class.isAssignableFrom(it.type().raw()));
  }

  private static boolean hasRoom(Probe probe, Map<List<Object>, Integer> counts) {
    return View.CALLS.is(probe.step)
        || probe.step.operation().kind() == Messages.Kind.FAKE
        || counts.getOrDefault(List.of(probe.source, probe.changed()), 0) < MAX_PROBES;
  }

  /**
   * The checks that were not chosen, except those of distant, unchanged state. The nearest come
   * first, and texts last.
   */
  private Assertions spare(Sequence test, List<Probe> roots, List<Probe> chosen) {
    Step last = test.steps().getLast();
    List<Probe> spare =
        roots.stream()
            .flatMap(
                root -> {
                  boolean near =
                      root.depth > 0
                          || last.arguments().contains(root.step.result())
                          || catalog.isUnderTest(root.step.type().raw());
                  return root.all()
                      .filter(
                          each ->
                              each.source != Source.STATE
                                  || each.changed()
                                  || (near && each.depth == 1));
                })
            .filter(each -> !chosen.contains(each) && asserted(each, test).isPresent())
            .sorted(
                Comparator.<Probe, Boolean>comparing(
                        each -> each.step.operation().name().equals("toString"))
                    .thenComparingInt(each -> each.depth))
            .toList();
    Sequence observed =
        observing(test, roots, Stream.concat(chosen.stream(), spare.stream()).toList());
    return new Assertions(
        observed, spare.stream().flatMap(each -> check(each, test, observed).stream()).toList());
  }

  /** The test, followed by the observers that some probes need. */
  private static Sequence observing(Sequence test, List<Probe> roots, List<Probe> wanted) {
    Set<Integer> ids =
        Stream.concat(test.steps().stream(), wanted.stream().map(each -> each.step))
            .map(Step::id)
            .collect(Collectors.toSet());
    return joined(test, roots.stream().flatMap(Probe::all).filter(each -> each.depth > 0).toList())
        .retaining(each -> ids.contains(each.id()));
  }

  private Optional<Check> check(Probe probe, Sequence test, Sequence observed) {
    Check.Moment moment =
        probe.depth == 0 && probe.source == Source.STATE ? Check.Moment.END : Check.Moment.RESULT;
    return asserted(probe, test)
        .map(value -> new Check(observed.indexOf(probe.step.id()), value, moment, probe.changed()));
  }

  /** The result, then the receiver and the arguments, then the other objects. */
  private List<Probe> roots(Sequence test, Messages.Result run, Messages.Result setUp) {
    Step last = test.steps().getLast();
    List<Probe> roots = new ArrayList<>();
    if (last.type().raw() != void.class && run.end() == Messages.End.RETURNED) {
      roots.add(new Probe(last, Source.RESULT, 0));
      roots.getFirst().after = value(run.results(), test.size() - 1, test.size());
    }
    IntStream.concat(last.uses().map(test::indexOf), IntStream.range(0, test.size() - 1))
        .map(
            i ->
                value(run.finalStates(), i, test.size()) instanceof Expected.Same(int same)
                    ? same
                    : i)
        .distinct()
        .forEach(
            index -> {
              Probe probe = new Probe(test.steps().get(index), Source.STATE, 0);
              probe.after = value(run.finalStates(), index, test.size());
              probe.before = value(setUp.finalStates(), index, test.size() - 1);
              roots.add(probe);
            });
    return roots;
  }

  private Expected value(List<Messages.Snapshot> snapshots, int index, int regular) {
    return index < snapshots.size()
        ? accidents.tolerant(Expected.of(snapshots.get(index), regular))
        : new Expected.Missing();
  }

  /** False if an observer ends the JVM. */
  private boolean measure(Sequence test, List<Probe> probes, Messages.End end, Runs runs) {
    Messages.Result after = runs.run(joined(test, probes), test.size());
    if (after.end() != end) {
      return false;
    }
    for (int i = 0; i < probes.size(); i++) {
      probes.get(i).after = value(after.results(), test.size() + i, test.size());
    }
    List<Probe> older = probes.stream().filter(each -> each.source == Source.STATE).toList();
    if (!older.isEmpty()) {
      int regular = test.size() - 1;
      Messages.Result before = runs.run(joined(test.prefix(regular), older), regular);
      for (int i = 0; i < older.size(); i++) {
        older.get(i).before = value(before.results(), regular + i, regular);
      }
    }
    return true;
  }

  /** What an assertion can say of a value: all of it, its size, or that it is not null. */
  private Optional<Expected> asserted(Probe probe, Sequence test) {
    Expected value = probe.after;
    if (probe.delegates || value instanceof Expected.Missing) {
      return Optional.empty();
    }
    if (probe.isKey() && value.equals(new Expected.Literal(null, 0)) && !probe.changed()) {
      return Optional.empty(); // the set-up has left it out
    }
    Class<?> type = probe.step.type().raw();
    if (View.comparesHashes(probe.step)) {
      return Optional.of(value)
          .filter(each -> !each.isDefault())
          .filter(_ -> View.EQUAL_HASHES.is(probe.step) || !accidents.readsClock());
    }
    if (View.CAST.is(probe.step)) {
      return Optional.of(new Expected.Present(type.getName()));
    }
    if (View.CALLS.is(probe.step) && calls.isOfQuery(probe.step, test)) {
      return Optional.empty();
    }
    if (View.CALLS.is(probe.step) && test.objectOf(probe.step).operation().isMock()) {
      return value.asSize().map(each -> each); // Mockito verifies the number, and each argument
    }
    boolean whole =
        switch (value) {
          case Expected.Literal _, Expected.Same _ -> true;
          case Expected.Text text ->
              !text.type().equals(Class.class.getName()) || writable.test(text);
          case Expected.Parts parts ->
              writable.test(parts) && (hasSize(type) || parts.shape() != Snapshots.Shape.BAG);
          default -> writable.test(value);
        };
    if (whole && !accidents.isAccident(probe.step, value, test)) {
      return Optional.of(value);
    }
    if (value instanceof Expected.Literal) {
      return probe.source == Source.RESULT && probe.depth == 0
          ? presence(value, type)
          : Optional.empty();
    }
    return Optional.of(
        value
            .asSize()
            .filter(_ -> hasSize(type))
            .<Expected>map(each -> each)
            .orElse(new Expected.Present(type.getName())));
  }

  /** The checks, with the values of a run that has only the chosen observers. */
  private Assertions checked(
      Sequence test, Messages.Result first, List<Probe> roots, List<Probe> chosen, Runs runs) {
    Sequence observed = observing(test, roots, chosen);
    Messages.Result run = observed.size() == test.size() ? first : runs.run(observed, test.size());
    List<Check> checks = new ArrayList<>(ofSetUp(test, first));
    for (Probe each : roots.stream().flatMap(Probe::all).filter(chosen::contains).toList()) {
      if (each.depth > 0) {
        each.after = value(run.results(), observed.indexOf(each.step.id()), test.size());
      }
      check(each, test, observed).ifPresent(checks::add);
    }
    return new Assertions(observed, checks);
  }

  /** The plain results of earlier calls of the class under test, which may have no other test. */
  private List<Check> ofSetUp(Sequence test, Messages.Result run) {
    List<Check> checks = new ArrayList<>();
    for (int i = 0; i < test.size() - 1; i++) {
      Step step = test.steps().get(i);
      Probe probe = new Probe(step, Source.RESULT, 0);
      probe.after = value(run.results(), i, test.size());
      if (step.operation().kind() == Messages.Kind.METHOD
          && step.type().raw() != void.class
          && catalog.entryPoints().body(step.operation()).isPresent()) {
        int index = i;
        asserted(probe, test)
            .filter(each -> !(each instanceof Expected.Present || each instanceof Expected.Same))
            .ifPresent(each -> checks.add(new Check(index, each, Check.Moment.RESULT, false)));
      }
    }
    return checks;
  }

  /** That a result is not null, if no more can be said of it. */
  private static Optional<Expected> presence(Expected value, Class<?> type) {
    return Optional.<Expected>of(new Expected.Present(type.getName()))
        .filter(it -> !type.isPrimitive() && it.accepts(value));
  }

  /** A check or a weaker one, if it also holds in another run. */
  public Optional<Check> confirmed(Check check, Sequence test, int regular, Messages.Result run) {
    Class<?> type = test.steps().get(check.step()).type().raw();
    Expected actual = check.actualIn(run, regular);
    boolean ofLastCall = check.step() == regular - 1 && check.moment() == Check.Moment.RESULT;
    return check
        .expected()
        .weakenedFor(actual)
        .filter(each -> each.equals(check.expected()) || hasSize(type))
        .or(() -> presence(check.expected(), type).filter(it -> ofLastCall && it.accepts(actual)))
        .map(check::with);
  }

  private static boolean hasSize(Class<?> type) {
    return Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type)
        || type.isArray()
        || type.getName().startsWith(Optional.class.getName());
  }

  private static Sequence joined(Sequence head, List<Probe> tail) {
    return new Sequence(
        Stream.concat(head.steps().stream(), tail.stream().map(each -> each.step)).toList());
  }
}
