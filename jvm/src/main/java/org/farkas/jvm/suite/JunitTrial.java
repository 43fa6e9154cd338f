package org.farkas.jvm.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.MutantRun;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.mutants.MutationTrial;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.run.ToolJars;
import org.farkas.jvm.search.Goals;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Compiles a suite at the subject's release and runs it under JaCoCo's probes in two fresh JVMs,
 * with opposite orders and different time zones, locales and clocks.
 */
@NullMarked
public final class JunitTrial {
  private static final long FUEL = 200_000_000;

  private final ClassUnit unit;
  private final Goals goals;
  private final Launcher launcher;

  public JunitTrial(ClassUnit unit, Goals goals, Launcher launcher) {
    this.unit = unit;
    this.goals = goals;
    this.launcher = launcher;
  }

  public Suite of(Map<String, String> sources) {
    if (sources.isEmpty()) {
      return Suite.EMPTY;
    }
    Javac.Output compiled = compile(sources);
    if (!compiled.problems().isEmpty()) {
      return new Suite(sources, compiled.problems(), List.of());
    }
    JUnit junit = framework(sources);
    List<Messages.RunTest> all = methods(compiled.classes(), junit.type("Test"));
    List<Messages.RunTest> disabled = methods(compiled.classes(), junit.type("Disabled"));
    List<Messages.RunTest> enabled = all.stream().filter(each -> !disabled.contains(each)).toList();
    try (ChildJvm east = launcher.forTests(Environment.EAST, compiled.classes());
        ChildJvm west = launcher.forTests(Environment.WEST, compiled.classes())) {
      List<Messages.Result> first = east.runAll(enabled);
      List<Messages.Result> second = west.runAll(enabled.reversed()).reversed();
      BitSet inBoth = covered(first);
      inBoth.and(covered(second));
      List<Suite.Test> tests = new ArrayList<>();
      for (int i = 0; i < enabled.size(); i++) {
        Messages.Result result =
            second.get(i).end() == Messages.End.RETURNED ? first.get(i) : second.get(i);
        BitSet covered =
            result.end() == Messages.End.RETURNED ? goals.coveredBy(result) : new BitSet();
        covered.and(inBoth);
        tests.add(
            new Suite.Test(enabled.get(i).className(), enabled.get(i).method(), result, covered));
      }
      disabled.forEach(
          each ->
              tests.add(
                  new Suite.Test(
                      each.className(),
                      each.method(),
                      Messages.Result.lost(Messages.End.CRASHED, Suite.DISABLED),
                      new BitSet())));
      return new Suite(sources, List.of(), tests);
    }
  }

  /** Runs the tests of a suite that have passed on each mutant. Those of findings do not count. */
  public Map<Integer, MutantRun> onMutants(Suite suite, ClassMutants mutants, Budget budget) {
    List<Messages.RunTest> tests =
        suite.tests().stream()
            .filter(each -> !each.showsFault() && !each.failed() && !each.disabled())
            .map(each -> new Messages.RunTest(each.className(), each.method(), FUEL))
            .toList();
    return MutationTrial.run(mutants, launcher, compile(suite.sources()).classes(), tests, budget);
  }

  /** A stored suite keeps its framework, whatever the project has now. */
  private static JUnit framework(Map<String, String> sources) {
    return JUnit.usedIn(String.join("\n", sources.values()));
  }

  private Javac.Output compile(Map<String, String> sources) {
    JUnit junit = framework(sources);
    List<Path> classPath = new ArrayList<>(unit.classPath().entries());
    if (!junit.isOn(unit.classPath())) {
      classPath.addAll(ToolJars.of(junit));
    }
    return Javac.compile(sources, classPath, List.of(), unit.release());
  }

  private BitSet covered(List<Messages.Result> results) {
    BitSet probes = new BitSet();
    BitSet covered = new BitSet();
    for (Messages.Result each : results) {
      probes.or(each.probes());
      covered.or(goals.coveredBy(each));
    }
    unit.checkAgainstJacoco(probes);
    return covered;
  }

  /** The methods with an annotation of JUnit; those of the findings come last. */
  private static List<Messages.RunTest> methods(Map<String, byte[]> classes, String annotation) {
    List<Messages.RunTest> found = new ArrayList<>();
    classes.forEach(
        (name, bytes) -> {
          ClassNode node = new ClassNode();
          new ClassReader(bytes).accept(node, ClassReader.SKIP_CODE);
          node.methods.stream()
              .filter(
                  method ->
                      Stream.ofNullable(method.visibleAnnotations)
                          .flatMap(List::stream)
                          .anyMatch(
                              each -> each.desc.equals("L" + annotation.replace('.', '/') + ";")))
              .forEach(method -> found.add(new Messages.RunTest(name, method.name, FUEL)));
        });
    found.sort(Comparator.comparing(each -> each.className().endsWith(Suite.FINDINGS_SUFFIX)));
    return found;
  }
}
