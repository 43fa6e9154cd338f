package org.farkas.jvm.oracle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Snapshots;
import org.farkas.jvm.oracle.Probe.Source;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the assertions for a test that returns. It looks ever deeper into the objects of the test,
 * in runs with and without the last call, and keeps the values that tell most.
 */
@NullMarked
public final class Observation {
  private static final int MAX_ROUNDS = 4;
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
   * What a test asserts.
   *
   * @param sequence its steps, followed by the observers that the checks need
   */
  public record Result(Sequence sequence, List<Check> checks) {}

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
    if (first.end() != Messages.End.RETURNED || setUp.end() != Messages.End.RETURNED) {
      return new Result(test, List.of());
    }
    ProbeExpander expander = new ProbeExpander(catalog, observers, calls, writable, test);
    List<Probe> roots = roots(test, first, setUp);
    List<Probe> open = List.copyOf(roots);
    roots.addAll(expander.staticState());
    List<Probe> known = new ArrayList<>();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      for (Probe each : open) {
        if (each.children.isEmpty() && roots.stream().flatMap(Probe::all).count() < MAX_PROBES) {
          expander.expand(each);
        }
      }
      List<Probe> all = roots.stream().flatMap(Probe::all).filter(each -> each.depth > 0).toList();
      open =
          all.stream().filter(each -> !known.contains(each) && !View.CAST.is(each.step)).toList();
      if (all.size() == known.size() || !measure(test, all, runs)) {
        break;
      }
      known.clear();
      known.addAll(all);
    }
    List<Probe> chosen =
        new ProbeSelection(observers, test, roots, each -> asserted(each, test)).chosen();
    return checked(test, first, roots, chosen, runs);
  }

  /** The result, then the receiver and the arguments, then the other objects. */
  private List<Probe> roots(Sequence test, Messages.Result run, Messages.Result setUp) {
    Step last = test.steps().getLast();
    List<Probe> roots = new ArrayList<>();
    if (last.type().raw() != void.class) {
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
  private boolean measure(Sequence test, List<Probe> probes, Runs runs) {
    Messages.Result after = runs.run(joined(test, probes), test.size());
    if (after.end() != Messages.End.RETURNED) {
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
    Class<?> type = probe.step.type().raw();
    if (View.EQUAL_HASHES.is(probe.step)) {
      return Optional.of(value).filter(each -> !each.isDefault());
    }
    if (View.CAST.is(probe.step)) {
      return Optional.of(new Expected.Present(type.getName()));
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
      return Optional.empty();
    }
    return Optional.of(
        value
            .asSize()
            .filter(_ -> hasSize(type))
            .<Expected>map(each -> each)
            .orElse(new Expected.Present(type.getName())));
  }

  /** The checks, with the values of a run that has only the chosen observers. */
  private Result checked(
      Sequence test, Messages.Result first, List<Probe> roots, List<Probe> chosen, Runs runs) {
    Set<Integer> ids =
        Stream.concat(test.steps().stream(), chosen.stream().map(each -> each.step))
            .map(Step::id)
            .collect(Collectors.toSet());
    List<Probe> all = roots.stream().flatMap(Probe::all).toList();
    Sequence observed =
        joined(test, all.stream().filter(each -> each.depth > 0).toList())
            .retaining(each -> ids.contains(each.id()));
    Messages.Result run = observed.size() == test.size() ? first : runs.run(observed, test.size());
    List<Check> checks = new ArrayList<>(ofSetUp(test, first));
    for (Probe each : all.stream().filter(chosen::contains).toList()) {
      int index = observed.indexOf(each.step.id());
      boolean changed = each.changed();
      if (each.depth > 0) {
        each.after = value(run.results(), index, test.size());
      }
      Check.Moment moment =
          each.depth == 0 && each.source == Source.STATE ? Check.Moment.END : Check.Moment.RESULT;
      asserted(each, test).ifPresent(value -> checks.add(new Check(index, value, moment, changed)));
    }
    return new Result(observed, checks);
  }

  /** The plain results of earlier calls of the class under test, which may have no other test. */
  public List<Check> ofSetUp(Sequence test, Messages.Result run) {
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

  /** The check of the last step of a sequence, which is an observer that gave this value. */
  public Optional<Check> ofObserver(Sequence test, int regular, Messages.Snapshot value) {
    Probe probe = new Probe(test.steps().getLast(), Source.STATE, 1);
    probe.after = value(List.of(value), 0, regular);
    return asserted(probe, test)
        .map(each -> new Check(test.size() - 1, each, Check.Moment.RESULT, false));
  }

  /** A check or a weaker one, if it also holds in another run. */
  public Optional<Check> confirmed(Check check, Sequence test, int regular, Messages.Result run) {
    Class<?> type = test.steps().get(check.step()).type().raw();
    return check
        .expected()
        .weakenedFor(check.actualIn(run, regular))
        .filter(each -> each.equals(check.expected()) || hasSize(type))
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
