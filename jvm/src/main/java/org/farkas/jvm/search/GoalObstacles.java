package org.farkas.jvm.search;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.classes.ClockReads;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Visibility;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/** Remembers what kept runs from their goals, and says why a goal is not covered. */
@NullMarked
public final class GoalObstacles {
  private final Catalog catalog;
  private final Goals goals;
  private final Set<Class<?>> instantiated = new HashSet<>();
  private final Set<Operation> called = new HashSet<>();
  private final Set<Operation> returned = new HashSet<>();
  private final Map<Operation, String> failures = new HashMap<>();
  private final Map<Operation, String> stops = new HashMap<>();
  private final Map<Integer, String> stoppedAt = new HashMap<>();
  private final Map<Integer, Integer> stepsUntilStop = new HashMap<>();
  private final Map<Integer, Messages.Thrown> thrownAfter = new HashMap<>();
  private final Map<Integer, OpenReason> leftOut = new HashMap<>();
  private final Barriers barriers;
  private final ClockReads clock;
  private final BitSet compared = new BitSet();
  private final BitSet taken = new BitSet();
  private final BitSet covered = new BitSet();
  private String initialisation = "";

  GoalObstacles(Catalog catalog, Goals goals) {
    this.catalog = catalog;
    this.goals = goals;
    this.barriers = new Barriers(catalog);
    this.clock = new ClockReads(catalog.unit());
  }

  void initialisationFailed(String detail) {
    initialisation = detail;
  }

  /** Notes why a test that covers some goals is left out of the suite. */
  public void testLeftOut(BitSet itsGoals, Messages.Result run, String failure) {
    String text = "its test is left out: " + failure.lines().findFirst().orElse("");
    OpenReason reason =
        run.end() == End.STOPPED
            ? new OpenReason.Unsupported(text)
            : new OpenReason.NativeMismatch(text);
    itsGoals.stream().forEach(goal -> leftOut.putIfAbsent(goal, reason));
  }

  /** Notes a run, whose sequence ends with the step that failed, if one did. */
  void note(Sequence test, Messages.Result result, BitSet credited) {
    for (int i = 0; i < test.size(); i++) {
      Step step = test.steps().get(i);
      called.add(step.operation());
      if (i < result.completed()) {
        returned.add(step.operation());
      }
      if (result.present().get(i)) {
        instantiated.add(step.type().raw());
      }
    }
    boolean stopped = result.end() == End.STOPPED || result.end() == End.CRASHED;
    if (stopped) {
      stops.put(test.steps().getLast().operation(), result.detail());
      goals.coveredBy(result).stream().forEach(goal -> noteStop(goal, test, result));
    } else {
      covered.or(credited);
    }
    Messages.Thrown thrown = result.thrown();
    if (thrown != null) {
      failures.put(test.steps().getLast().operation(), "throws " + thrown.type());
      if (!thrown.fromNull() || !test.passesNull()) {
        barriers.note(thrown); // the test's own null is no obstacle
      }
      goals.coveredBy(result).stream()
          .filter(goal -> !credited.get(goal))
          .forEach(goal -> thrownAfter.put(goal, thrown));
    }
    BitSet unseen = (BitSet) goals.targets().clone();
    unseen.andNot(compared);
    goals.labelDistances(result, unseen).keySet().forEach(compared::set);
    for (Messages.Comparison each : result.comparisons()) {
      for (int goal : goals.onEdge(each.edge())) {
        compared.set(goal);
        if (each.distance() == 0 && stopped) {
          noteStop(goal, test, result);
        } else if (each.distance() == 0) {
          taken.set(goal);
          if (thrown != null) {
            thrownAfter.putIfAbsent(goal, thrown);
          }
        }
      }
    }
  }

  /** In a longer test, another call may be what has stopped the run. */
  private void noteStop(int goal, Sequence test, Messages.Result result) {
    if (stepsUntilStop.merge(goal, test.size(), Math::min) == test.size()) {
      stoppedAt.put(goal, result.detail());
    }
  }

  /** Whether a run has covered a goal, or has reached its condition. */
  boolean isApproached(int goal) {
    return compared.get(goal) || covered.get(goal);
  }

  /**
   * The project's types that the calls for a goal take, and of which no run has had a real object.
   * If the receiver is missing, so are the types that its constructors take.
   */
  Stream<Class<?>> missingTypes(int goal) {
    return catalog.entryPoints().nearest(goals.method(goal)).stream()
        .flatMap(
            entry ->
                Stream.concat(
                    Stream.of(entry),
                    entry.hasReceiver() && !isInstantiated(entry.owner())
                        ? catalog.meansOf(entry.owner()).stream()
                        : Stream.empty()))
        .flatMap(it -> it.parameters().stream())
        .distinct()
        .filter(it -> !it.isArray() && !Visibility.isJdk(it) && !catalog.isOfLibrary(it))
        .filter(it -> !isInstantiated(it) && !catalog.collaborators().includes(it));
  }

  /** Why a unit has no test at all. */
  public String explainNoTests() {
    return IntStream.range(0, catalog.unit().goals().size())
        .filter(goal -> !catalog.entryPoints().nearest(goals.method(goal)).isEmpty())
        .mapToObj(goal -> explain(goal).text())
        .findFirst()
        .orElse("the class has no accessible method with code");
  }

  /** Why the delivered suite does not cover a goal of the unit. */
  public OpenReason explain(int number) {
    Goal goal = goals.ofUnit(number).orElseThrow();
    List<Operation> entries = catalog.entryPoints().nearest(goal.method());
    if (goal.kind() == Goal.Kind.UNMATCHED) {
      return new OpenReason.Unsupported(
          "Farkas cannot match this decision with the bytecode; the usual causes are a record"
              + " pattern, a switch as a condition, several lambdas on a line, or over 4,096 rows");
    }
    if (initialisation.startsWith(StopReasons.AVOIDED)) {
      return new OpenReason.Unsupported(
          "the class " + initialisation + "; if that is safe in your build, pass --allow-effects");
    }
    if (!initialisation.isEmpty()) {
      return new OpenReason.Unsupported("the static initialiser " + initialisation);
    }
    Optional<OpenReason> onClock = onClock(number);
    if (onClock.isPresent()) {
      return onClock.get();
    }
    if (covered.get(number)) {
      return leftOut.getOrDefault(
          number,
          new OpenReason.NativeMismatch(
              "the tests that reach it depend on time, chance, locale, the machine, the JDK or the"
                  + " order of tests"));
    }
    if (goal.isConstant()) {
      return new OpenReason.NotTried(
          "the compiler wrote this constant condition, and JaCoCo counts both outcomes");
    }
    if (goal.isDefaultOfFullSwitch(catalog.unit().classPath())) {
      return new OpenReason.NotTried(
          "the switch has a case for each constant of its enum, so only a new constant gets here");
    }
    if (entries.isEmpty()) {
      return new OpenReason.NotTried(
          catalog.entryPoints().runsAtInitialisation(goal.method())
              ? "only a static initialiser runs it, and tests cannot change its inputs"
              : goal.method().title() + " is private and never called from accessible code");
    }
    if (stoppedAt.containsKey(number)) {
      return new OpenReason.Unsupported(
          "the code that follows " + stoppedAt.get(number) + ", which no test may do");
    }
    Messages.Thrown next = thrownAfter.get(number);
    if (next != null && next.fromNull()) {
      return barriers.reason("it is taken, but then ", next);
    }
    if (taken.get(number)) {
      return new OpenReason.OtherBound(
          "it is taken, but coverage tools do not count it, because an exception follows"
              + (next == null ? "" : ": " + barriers.describe(next)));
    }
    return blockedEntry(entries, number)
        .or(() -> barrier(number))
        .orElseGet(
            () -> new OpenReason.OutOfBudget(approach(goal, number) + missingArguments(entries)));
  }

  /** If an input takes part in the condition too, more time may find one that always decides it. */
  private Optional<OpenReason> onClock(int number) {
    int guard = outermostGuard(number);
    if (!isApproached(guard)) {
      return Optional.empty();
    }
    Goal goal = goals.ofUnit(guard).orElseThrow();
    String subject = guard == number ? "the condition" : "its guard at line " + goal.line();
    return clock
        .of(goal)
        .filter(each -> each.alone() || covered.get(guard) || !taken.get(guard))
        .map(
            each -> {
              String text =
                  "%s depends on the clock (`%s`), which a test cannot set"
                      .formatted(subject, each.call());
              return each.alone()
                  ? new OpenReason.Unsupported(
                      text + "; read the time from a java.time.Clock that the class is given")
                  : new OpenReason.OutOfBudget(
                      text + "; no input was found that decides it at any time");
            });
  }

  private Optional<OpenReason> blockedEntry(List<Operation> entries, int number) {
    if (compared.get(number) || entries.stream().anyMatch(returned::contains)) {
      return Optional.empty();
    }
    Operation first = entries.getFirst();
    if (entries.stream().noneMatch(called::contains)
        && first.hasReceiver()
        && !isInstantiated(first.owner())) {
      List<Operation> means = catalog.meansOf(first.owner());
      String cause =
          means.stream()
              .flatMap(each -> Stream.ofNullable(stops.getOrDefault(each, failures.get(each))))
              .findFirst()
              .map(what -> ": the code that creates it " + what)
              .orElse(means.isEmpty() ? ": it has no accessible constructor or factory" : "");
      return Optional.of(
          new OpenReason.Unsupported("cannot instantiate " + first.owner().getName() + cause));
    }
    return entries.stream()
        .filter(
            each ->
                stops.containsKey(each)
                    && !(failures.containsKey(each) && StopReasons.ENDLESS.equals(stops.get(each))))
        .findFirst()
        .map(
            each ->
                new OpenReason.Unsupported(
                    "%s %s, which no test may do".formatted(each, stops.get(each))));
  }

  /** What ends the runs that come closest to a goal, if no run gets to its outermost open guard. */
  private Optional<OpenReason> barrier(int number) {
    int guard = outermostGuard(number);
    Goal goal = goals.ofUnit(guard).orElseThrow();
    if (compared.get(guard) || goal.inHandler()) {
      return Optional.empty();
    }
    Stream<String> stopped =
        Stream.concat(
            before(guard).stream().flatMap(each -> Stream.ofNullable(stoppedAt.get(each))),
            catalog.entryPoints().nearest(goal.method()).stream()
                .flatMap(each -> Stream.ofNullable(stops.get(each))));
    return stopped
        .filter(each -> !each.equals(StopReasons.ENDLESS))
        .findFirst()
        .<OpenReason>map(
            each ->
                new OpenReason.Unsupported("the code before it " + each + ", which no test may do"))
        .or(() -> barriers.before(goal.method(), goal.line(), this::isApproached));
  }

  private int outermostGuard(int number) {
    int guard = number;
    while (!compared.get(guard)
        && !before(guard).isEmpty()
        && before(guard).stream().noneMatch(each -> covered.get(each) || taken.get(each))) {
      guard = before(guard).getFirst();
    }
    return guard;
  }

  private String approach(Goal goal, int number) {
    if (compared.get(number)) {
      return goal.isFailure()
          ? "the code is reached, but no input was found that makes it fail"
          : "the condition is reached, but no input was found for this outcome";
    }
    int guard = outermostGuard(number);
    Goal outer = goals.ofUnit(guard).orElseThrow();
    if (guard != number) {
      return "guarded by `%s` %s at line %d".formatted(outer.text(), outer.outcome(), outer.line());
    }
    return goal.inHandler()
        ? "it is in an exception handler, and no input raised that exception"
        : "no input was found that gets this far";
  }

  /** The parents of a goal, without those in the body of its own loop. */
  private List<Integer> before(int goal) {
    return goals.parents(goal).stream().filter(parent -> parent < goal).toList();
  }

  private String missingArguments(List<Operation> entries) {
    return entries.stream()
        .flatMap(each -> each.parameters().stream())
        .filter(
            type ->
                !JdkTypes.isAtomic(type)
                    && !type.isAssignableFrom(String.class)
                    && type != Number.class
                    && !isInstantiated(type))
        .findFirst()
        .map(
            type ->
                (catalog.meansOf(type).isEmpty() ? "; cannot instantiate " : "; no run made a ")
                    + type.getTypeName())
        .orElse("");
  }

  private boolean isInstantiated(Class<?> type) {
    return instantiated.stream().anyMatch(type::isAssignableFrom);
  }
}
