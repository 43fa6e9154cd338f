package org.farkas.jvm.trial;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.SideEffect;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the suites of a module together, as its build does: compiled at once, in a new JVM, and with
 * one copy of each class. They must have the same class path and framework.
 */
@NullMarked
public final class ModuleTrial {
  /** So many rounds always drop single tests. */
  private static final int PATIENT_ROUNDS = 2;

  private static final SideEffect UNCHECKED =
      new SideEffect("its suite", "could not be checked for effects within --total-budget");

  private final Budget budget;
  private final Launcher launcher;
  private final Messages.Setup setup;
  private final List<Messages.RunTest> tests;

  /** By class, where its probes start and end among those of all. */
  private final Map<String, List<Integer>> ranges = new HashMap<>();

  private final Map<Messages.RunTest, String> failures = new LinkedHashMap<>();
  private final Map<String, Set<SideEffect>> effects = new ConcurrentHashMap<>();

  /** The classes whose suites have run before the first effect in their JVM. */
  private final Set<String> cleared = new HashSet<>();

  private BitSet probes = new BitSet();
  private boolean leavesEffects;

  /** A class and its test sources. */
  public record Member(ClassUnit unit, Map<String, String> sources) {}

  /**
   * Runs the tests in two opposite orders, and again without those that fail, until all pass.
   *
   * @param any the trial of the class with the latest release
   * @param budget after it, a suite that keeps failing is left out whole, and no further suite is
   *     cleared of effects
   */
  public ModuleTrial(JunitTrial any, List<Member> members, Budget budget) {
    this.budget = budget;
    this.launcher = any.launcher().cold().orElse(any.launcher());
    Map<String, String> sources = new TreeMap<>();
    members.forEach(it -> sources.putAll(it.sources()));
    Map<String, byte[]> compiled = compiled(any, sources);
    this.tests = JunitTrial.enabled(compiled);
    this.setup = joined(members, compiled);
    members.stream()
        .map(it -> it.unit().name())
        .filter(it -> !compiled.containsKey(it + "Test"))
        .forEach(
            it ->
                effects.put(
                    it,
                    new HashSet<>(
                        Set.of(new SideEffect("its suite", "could not run in the sandbox")))));
    for (int known = -1, round = 0;
        known < failures.size() && !tests.isEmpty() && !budget.cancelled();
        round++) {
      if (round > PATIENT_ROUNDS && budget.over()) {
        leaveOutSuitesOf(failures.keySet().stream().skip(known).toList());
      }
      known = failures.size();
      List<Messages.RunTest> left = tests.stream().filter(it -> !failures.containsKey(it)).toList();
      try (ChildJvm one = start();
          ChildJvm other = start();
          Background<List<Messages.Result>> reversed =
              Background.start("reversed trial", () -> run(left.reversed(), other))) {
        probes = credit(left, run(left, one));
        probes.and(credit(left.reversed(), reversed.result()));
        // It is not known which suite has left such work.
        leavesEffects |= !one.endSuite(JunitTrial.FUEL).isEmpty();
      }
    }
  }

  private void leaveOutSuitesOf(List<Messages.RunTest> failed) {
    Set<String> owners = failed.stream().map(ModuleTrial::owner).collect(Collectors.toSet());
    tests.stream()
        .filter(it -> owners.contains(owner(it)))
        .forEach(
            it -> failures.putIfAbsent(it, "its suite still failed at the end of --total-budget"));
  }

  /** A suite that does not compile is left out, and so covers nothing. */
  private static Map<String, byte[]> compiled(JunitTrial any, Map<String, String> sources) {
    while (!sources.isEmpty()) {
      Javac.Output output = any.compile(sources);
      if (!sources
          .keySet()
          .removeAll(
              output.problems().stream().map(Javac.Problem::path).collect(Collectors.toSet()))) {
        return JdkSpecificLines.without(output.classes(), sources);
      }
    }
    return Map.of();
  }

  private Messages.Setup joined(List<Member> members, Map<String, byte[]> compiled) {
    Map<String, byte[]> classes = new HashMap<>();
    Map<String, Integer> offsets = new HashMap<>();
    int end = 0;
    for (Member each : members) {
      int start = end;
      end += each.unit().probeCount();
      Messages.Setup own = each.unit().setup(compiled, false, 0);
      classes.putAll(own.classes());
      own.probeOffsets().forEach((name, offset) -> offsets.put(name, start + offset));
      ranges.put(each.unit().name(), List.of(start, end));
    }
    ClassUnit first = members.getFirst().unit();
    return new Messages.Setup(
        first.classPath().entries().stream().map(Path::toString).toList(),
        first.name(),
        classes,
        compiled,
        offsets,
        0,
        List.of(),
        Environment.EAST.clockShiftMillis());
  }

  private ChildJvm start() {
    return new ChildJvm(launcher, Environment.EAST, setup);
  }

  private static List<Messages.Result> run(List<Messages.RunTest> order, ChildJvm jvm) {
    return order.stream().map(it -> jvm.run(it)).toList();
  }

  private BitSet credit(List<Messages.RunTest> order, List<Messages.Result> results) {
    BitSet hit = new BitSet();
    for (int i = 0; i < order.size(); i++) {
      Messages.RunTest test = order.get(i);
      Messages.Result result = results.get(i);
      noteEffects(test, result);
      if (result.end() == Messages.End.RETURNED) {
        hit.or(result.probes());
      } else if (result.end() != Messages.End.INVALID) {
        DebugLog.log(
            "%s fails in the final trial: %s %s", test.method(), result.end(), result.detail());
        failures.put(
            test,
            new Suite.Test(test.className(), test.method(), result, new BitSet(), Optional.empty())
                .failure());
      }
    }
    List<String> owners = order.stream().map(ModuleTrial::owner).toList();
    int clean = (int) owners.stream().takeWhile(it -> !effects.containsKey(it)).count();
    Set<String> later = Set.copyOf(owners.subList(clean, owners.size()));
    if (order.size() == tests.size()) {
      owners.stream().filter(it -> !later.contains(it)).forEach(cleared::add);
    }
    return hit;
  }

  private void noteEffects(Messages.RunTest test, Messages.Result result) {
    Stream.concat(
            result.toleratedEffects().stream(),
            Stream.of(result.detail())
                .filter(StopReasons.OUTSIDE::contains)
                .map(it -> new SideEffect(test.method(), it)))
        .forEach(it -> effects.computeIfAbsent(owner(test), _ -> new HashSet<>()).add(it));
  }

  private static String owner(Messages.RunTest test) {
    return test.className().replaceFirst("Test(\\$.*)?$", "");
  }

  /** By their names, why tests of a class have failed. */
  public Map<String, String> failures(String className) {
    Map<String, String> own = new TreeMap<>();
    failures.forEach(
        (test, why) -> {
          if (owner(test).equals(className)) {
            own.put(test.method(), why);
          }
        });
    return own;
  }

  /** The probes of a class that passing tests hit in both orders. */
  public BitSet probes(String className) {
    List<Integer> range = Objects.requireNonNull(ranges.get(className));
    return probes.get(range.getFirst(), range.getLast());
  }

  /**
   * By class, what its suite would do outside the sandbox. An initialiser runs only for the first
   * suite that needs it, so after any effect the suites run again, in a new JVM after each one that
   * has an effect.
   */
  public Map<String, Set<SideEffect>> effects() {
    if (leavesEffects) {
      cleared.clear();
    }
    if (leavesEffects || !effects.isEmpty()) {
      Queue<List<Messages.RunTest>> suites =
          new ConcurrentLinkedQueue<>(
              tests.stream()
                  .filter(it -> !cleared.contains(owner(it)) && !effects.containsKey(owner(it)))
                  .collect(Collectors.groupingBy(ModuleTrial::owner))
                  .values());
      try (ChildJvm one = start();
          ChildJvm other = start();
          Background<Boolean> beside =
              Background.start(
                  "effects",
                  () -> {
                    findEffects(suites, other);
                    return true;
                  })) {
        findEffects(suites, one);
        beside.result();
      }
    }
    return effects;
  }

  private void findEffects(Queue<List<Messages.RunTest>> suites, ChildJvm jvm) {
    for (List<Messages.RunTest> suite = suites.poll(); suite != null; suite = suites.poll()) {
      if (budget.over()) {
        effects.putIfAbsent(owner(suite.getFirst()), Set.of(UNCHECKED));
        continue;
      }
      suite.forEach(it -> noteEffects(it, jvm.run(it)));
      for (SideEffect each : jvm.endSuite(JunitTrial.FUEL)) {
        effects.computeIfAbsent(owner(suite.getFirst()), _ -> new HashSet<>()).add(each);
      }
      if (effects.containsKey(owner(suite.getFirst()))) {
        // The next suite would find the classes initialised, and the files written.
        jvm.restart();
      }
    }
  }
}
