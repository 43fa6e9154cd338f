package org.farkas.jvm.relaxed;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.runtime.IRuntime;
import org.jacoco.core.runtime.RuntimeData;
import org.jacoco.core.runtime.SystemPropertiesRuntime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Runs 2,000 random methods on all their inputs. Neither prover nor checker may call a branch dead
 * that JaCoCo counts as covered, or that is taken before an exception hides it from JaCoCo.
 */
@InTier(Tier.GATE)
public class DeadBranchOracleTest {
  private static final int CLASSES = 200;
  private static final int METHODS = 10;

  private static final BitSet TAKEN_EDGES = new BitSet();
  private static final Map<String, Integer> TOTALS = new TreeMap<>();

  static IntStream seeds() {
    return IntStream.range(0, CLASSES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sampled(every = 200)
  void noBranchThatAnInputTakesIsProvedDead(int seed, @TempDir Path folder) throws Exception {
    String source = new RandomMethods(seed).source(METHODS);
    try (ProvedUnit proved = ProvedUnit.of(source, seed % 3 == 0 ? 21 : 8, folder)) {
      ClassUnit unit = proved.unit();
      BitSet refuted = new BitSet();
      BitSet satisfiable = new BitSet();
      unit.methods().forEach(each -> proved.check(each, refuted, satisfiable));
      BitSet probes = jacocoProbes(unit);
      BitSet edges = takenEdges(unit);

      for (int i = 0; i < unit.goals().size(); i++) {
        Goal goal = unit.goals().get(i);
        if (goal.isBranch() && goal.method().name().startsWith("m")) {
          boolean taken = goal.edges().stream().anyMatch(edges::get);
          boolean dead = proved.dead().proved().containsKey(i);
          String where = "line %d, `%s` %s:\n".formatted(goal.line(), goal.text(), goal.outcome());
          assertThat(goal.probes().intersects(probes) && !taken).as(where + source).isFalse();
          assertThat(dead && taken).as("the prover is wrong in " + where + source).isFalse();
          assertThat(refuted.get(i) && taken)
              .as("the checker is wrong in " + where + source)
              .isFalse();
          assertThat(dead && satisfiable.get(i)).as("not confirmed: " + where + source).isFalse();
          count("branches", true);
          count("dead", !taken);
          count("proved", dead);
          count("proved and confirmed", dead && refuted.get(i));
        }
      }
      assertThat(proved.dead().proved()).isNotEmpty();
      TOTALS.merge("methods", METHODS, Integer::sum);
    }
  }

  private static void count(String what, boolean holds) {
    TOTALS.merge(what, holds ? 1 : 0, Integer::sum);
  }

  @AfterAll
  static void printTotals() {
    System.out.println("dead branches in Java: " + TOTALS);
  }

  private static BitSet jacocoProbes(ClassUnit unit) throws Exception {
    IRuntime runtime = new SystemPropertiesRuntime();
    RuntimeData data = new RuntimeData();
    runtime.startup(data);
    try {
      runAll(
          new Instrumenter(runtime).instrument(unit.classPath().bytes("Unit").orElseThrow(), ""));
    } finally {
      runtime.shutdown();
    }
    ExecutionDataStore store = new ExecutionDataStore();
    data.collect(store, _ -> {}, false);
    boolean[] hit = store.getContents().iterator().next().getProbes();
    BitSet probes = new BitSet();
    IntStream.range(0, hit.length).filter(i -> hit[i]).forEach(probes::set);
    unit.checkAgainstJacoco(probes);
    return probes;
  }

  /** Called by the instrumented methods. */
  public static void take(int edge) {
    TAKEN_EDGES.set(edge);
  }

  /** Changes the unit's instructions, so it comes last. */
  private static BitSet takenEdges(ClassUnit unit) throws Exception {
    ClassNode node = unit.classPath().read("Unit");
    node.methods.clear();
    for (MethodFacts method : unit.methods()) {
      method.code().firstEdges().keySet().forEach(each -> markEdges(method.code(), each));
      node.methods.add(method.code().node());
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    node.accept(writer);
    TAKEN_EDGES.clear();
    runAll(writer.toByteArray());
    return (BitSet) TAKEN_EDGES.clone();
  }

  private static void markEdges(MethodCode code, AbstractInsnNode branch) {
    InsnList instructions = code.node().instructions;
    Map<LabelNode, LabelNode> detours = new HashMap<>();
    int first = branch instanceof JumpInsnNode ? 1 : 0;
    UnaryOperator<LabelNode> detour =
        target ->
            detours.computeIfAbsent(
                target,
                _ -> {
                  LabelNode start = new LabelNode();
                  instructions.add(start);
                  instructions.add(mark(code.edge(branch, first + detours.size())));
                  instructions.add(new JumpInsnNode(Opcodes.GOTO, target));
                  return start;
                });
    if (branch instanceof JumpInsnNode jump) {
      instructions.insert(jump, mark(code.edge(branch, 0)));
      jump.label = detour.apply(jump.label);
    } else if (branch instanceof TableSwitchInsnNode table) {
      table.dflt = detour.apply(table.dflt);
      table.labels.replaceAll(detour);
    } else if (branch instanceof LookupSwitchInsnNode lookup) {
      lookup.dflt = detour.apply(lookup.dflt);
      lookup.labels.replaceAll(detour);
    }
  }

  private static InsnList mark(int edge) {
    InsnList call = new InsnList();
    call.add(new LdcInsnNode(edge));
    String owner = DeadBranchOracleTest.class.getName().replace('.', '/');
    call.add(new MethodInsnNode(Opcodes.INVOKESTATIC, owner, "take", "(I)V"));
    return call;
  }

  /** With and without assertions. */
  private static void runAll(byte[] bytes) throws ReflectiveOperationException {
    for (boolean assertions : new boolean[] {true, false}) {
      ClassLoader loader =
          new ClassLoader(DeadBranchOracleTest.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
              return defineClass(name, bytes, 0, bytes.length);
            }
          };
      loader.setClassAssertionStatus("Unit", assertions);
      for (int i = 0; i < METHODS; i++) {
        Method method = loader.loadClass("Unit").getMethod("m" + i, int.class);
        for (int input = 0; input < 1 << RandomMethods.INPUT_BITS; input++) {
          try {
            method.invoke(null, input);
          } catch (InvocationTargetException e) {
            assertThat(e.getCause()).isInstanceOfAny(RuntimeException.class, AssertionError.class);
          }
        }
      }
    }
  }
}
