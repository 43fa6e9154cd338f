package org.farkas.jvm.oracle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.oracle.Probe.Source;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/** Chooses the values that a test asserts, so that it stays short. */
@NullMarked
final class ProbeSelection {
  private static final int MAX_OF_RESULT = 10;
  private static final int MAX_CHANGED = 8;
  private static final int MAX_ARGUMENTS = 16;
  private static final int MAX_PASSED = 8;
  private static final int MAX_FLOWS = 12;

  /** Below the fake come all calls of a method, those of the last step, and their arguments. */
  private static final int ARGUMENT_DEPTH = 3;

  private static final int MAX_DEFAULTS = 3;
  private static final int MAX_UNCHANGED = 2;
  private static final int MAX_OF_LIBRARY_OBJECT = 5;

  private final Observers observers;
  private final Step last;
  private final Set<Object> given;
  private final List<Probe> roots;
  private final Map<Probe, Expected> values = new LinkedHashMap<>();
  private final List<Probe> chosen = new ArrayList<>();

  /** With {@code asserted}, it asks what an assertion can say of a probe. */
  ProbeSelection(
      Observers observers,
      Sequence test,
      List<Probe> roots,
      Function<Probe, Optional<Expected>> asserted) {
    this.observers = observers;
    this.last = test.steps().getLast();
    this.roots = roots;
    this.given =
        test.steps().stream()
            .flatMap(Step::literals)
            .filter(it -> !(it instanceof Boolean))
            .collect(Collectors.toSet());
    roots.stream()
        .flatMap(Probe::all)
        .forEach(probe -> asserted.apply(probe).ifPresent(value -> values.put(probe, value)));
    roots.stream().flatMap(Probe::all).forEach(this::dropRepetitions);
    roots.stream().flatMap(Probe::all).forEach(this::dropDetailsOfLibrary);
  }

  /** For a call that throws: the commands that it has called before, with their arguments. */
  List<Probe> commands() {
    takeCommands();
    return chosen;
  }

  private void takeCommands() {
    take(each -> View.CALLS.is(each.step) && tells(each), Integer.MAX_VALUE);
    take(
        each -> each.source == Source.CALL && each.depth == ARGUMENT_DEPTH && !isOpaque(each),
        MAX_ARGUMENTS);
    take(each -> each.source == Source.CALL && tells(each), MAX_PASSED);
    take(this::showsFlow, MAX_FLOWS);
  }

  /**
   * Whether an input or an answer of a fake has arrived there, and no chosen check has its value.
   */
  private boolean showsFlow(Probe probe) {
    return (probe.source != Source.STATE || probe.changed())
        && tells(probe)
        && probe.after instanceof Expected.Literal(Object value, double _)
        && given.contains(value)
        && chosen.stream()
            .noneMatch(it -> it.source == probe.source && it.after.equals(probe.after));
  }

  /** For a call that returns. */
  List<Probe> chosen() {
    take(each -> each.source == Source.RESULT && each.depth == 0 && !isNew(each), 1);
    take(
        each -> each.consumes() || (each.source == Source.RESULT && View.CAST.is(each.step)),
        MAX_OF_RESULT);
    take(each -> each.source == Source.RESULT && tells(each), MAX_OF_RESULT);
    take(each -> each.source == Source.RESULT && isPlainDefault(each), MAX_DEFAULTS);
    take(
        each -> each.changed() && (each.depth > 0 || !isOpaque(each)) && !View.CAST.is(each.step),
        MAX_CHANGED);
    takeCommands();
    take(this::mayHaveChanged, MAX_UNCHANGED);
    if (chosen.isEmpty()) {
      roots.stream()
          .filter(
              each -> each.source == Source.STATE && last.arguments().contains(each.step.result()))
          .filter(
              each ->
                  each.step.operation().kind() != Messages.Kind.GET_FIELD
                      || each.step.type().raw() == last.operation().owner())
          .flatMap(
              each -> Stream.concat(each.children.stream(), Stream.of(each).filter(this::isOutput)))
          .filter(
              each ->
                  values.containsKey(each) && !isOpaque(each) && last.type().raw() == void.class)
          .sorted(Comparator.comparing(each -> each.after.isDefault()))
          .limit(MAX_UNCHANGED)
          .forEach(chosen::add);
    }
    return chosen;
  }

  /** The nearest values come first, and the elements of a list take turns. */
  private void take(Predicate<Probe> wanted, int limit) {
    values.keySet().stream()
        .filter(each -> !chosen.contains(each) && wanted.test(each))
        .sorted(
            Comparator.<Probe>comparingInt(each -> each.depth)
                .thenComparing(each -> !observers.watches(each.step.operation(), last.operation()))
                .thenComparingInt(Probe::rank))
        .limit(limit)
        .toList()
        .forEach(chosen::add);
  }

  /** That a constructor returns an object needs no assertion. */
  private boolean isNew(Probe probe) {
    return probe.step.operation().kind() != Messages.Kind.METHOD
        && (isOpaque(probe) || values.get(probe) instanceof Expected.Parts);
  }

  private boolean isOpaque(Probe probe) {
    return values.get(probe) instanceof Expected.Present;
  }

  private boolean isOutput(Probe probe) {
    return probe.after instanceof Expected.Text || probe.after.asSize().isPresent();
  }

  private boolean tells(Probe probe) {
    return probe.depth > 0 && !isOpaque(probe) && !probe.after.isDefault();
  }

  /** A look-up that finds nothing says little, and so does an unset property of another class. */
  private boolean isPlainDefault(Probe probe) {
    boolean unset =
        probe.after instanceof Expected.Literal(Object value, double _)
            && (value == null || probe.isKey());
    return probe.after.isDefault()
        && (!unset
            || View.of(probe.step).isPresent()
            || observers.isUnderTest(probe.step.operation()))
        && probe.depth <= 3
        && (probe.step.arguments().size() == 1 || View.of(probe.step).isPresent());
  }

  /** What the last call leaves alone on this path, but changes or calls on another. */
  private boolean mayHaveChanged(Probe probe) {
    if (View.CALLS.is(probe.step)) {
      return observers.mayCall(last.operation(), View.calledMethod(probe.step));
    }
    return probe.source == Source.STATE
        && probe.depth == 1
        && !isOpaque(probe)
        && (!probe.step.operation().hasReceiver()
            || (last.operation().hasReceiver()
                && probe.step.arguments().getFirst().equals(last.arguments().getFirst())))
        && chosen.stream()
            .noneMatch(each -> each.changed() && probe.step.operation().name().equals("toString"))
        && observers.watches(probe.step.operation(), last.operation());
  }

  /**
   * Of a library's object, a test asserts what the code has put into it: no default values, no
   * getters that derive from others, and nothing of the library's objects inside it.
   */
  private void dropDetailsOfLibrary(Probe object) {
    Operation source = object.step.operation();
    boolean inner =
        object.depth > 0 && observers.isOfLibrary(source) && source.result() != Object.class;
    int kept = 0;
    for (Probe each : object.children) {
      boolean getter = observers.isOfLibrary(each.step.operation());
      if (!(getter || inner) || !values.containsKey(each) || each.consumes()) {
        continue;
      }
      boolean unset =
          each.after.isDefault()
              || (each.after instanceof Expected.Literal(Number number, double _)
                  && number.doubleValue() == -1);
      if ((unset && !each.changed())
          || (getter
              && (inner
                  || isDerived(each, object)
                  || (!isOpaque(each) && ++kept > MAX_OF_LIBRARY_OBJECT)))) {
        values.remove(each);
      }
    }
  }

  /** Such as {@code getStatusCodeValue} beside {@code getStatusCode}, and {@code hasBody}. */
  private static boolean isDerived(Probe getter, Probe object) {
    String name = getter.step.operation().name();
    return (getter.after instanceof Expected.Literal(Boolean _, double _) && !getter.changed())
        || object.children.stream()
            .map(each -> each.step.operation().name())
            .anyMatch(
                other -> other.length() > 3 && name.matches(Pattern.quote(other) + "[A-Z].*"));
  }

  private static boolean lists(String text, List<String> literals, int getters) {
    long listed = literals.stream().filter(text::contains).count();
    return (listed >= 2 && 2 * listed >= literals.size())
        || (getters > 0 && text.matches("(?s)[\\w.]+ ?[{(\\[]\\w+=.*"));
  }

  /** Drops a {@code toString()} that lists the getters, and the size of what is asserted whole. */
  private void dropRepetitions(Probe object) {
    List<String> literals =
        object.children.stream()
            .filter(each -> !each.step.operation().name().equals("toString"))
            .flatMap(
                each ->
                    values.get(each) instanceof Expected.Literal literal
                        ? Stream.ofNullable(literal.value())
                        : Stream.empty())
            .map(String::valueOf)
            .toList();
    boolean copied =
        object.children.stream()
            .anyMatch(
                each ->
                    View.of(each.step).filter(view -> view != View.CALLS).isPresent()
                        && values.get(each) instanceof Expected.Parts);
    for (Probe each : object.children) {
      String name = each.step.operation().name();
      boolean lists =
          name.equals("toString")
              && each.after instanceof Expected.Literal(String text, double _)
              && lists(text, literals, object.children.size() - 1);
      if (lists || (copied && name.matches("size|isEmpty|toString"))) {
        values.remove(each);
      }
    }
  }
}
