package org.farkas.jvm.mutants;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The numbered mutants of a unit, and the build that contains all of them. */
@NullMarked
public final class ClassMutants {
  private final ClassUnit unit;
  private final List<Mutant> mutants = new ArrayList<>();
  private final List<MethodFacts> methods = new ArrayList<>();

  /** The constants that are the right operand of the comparison of the next mutant. */
  private final BitSet limits = new BitSet();

  /** By class, method and descriptor, and then by the position among the real instructions. */
  private final Map<String, Map<Integer, Map<Integer, Change>>> changes = new HashMap<>();

  /**
   * Finds the mutants.
   *
   * @param file the source file, as results should name it
   */
  public ClassMutants(ClassUnit unit, Path file) {
    this.unit = unit;
    for (MethodFacts method : unit.methods()) {
      Map<AbstractInsnNode, Integer> positions = new HashMap<>();
      Stream.of(method.code().node().instructions.toArray())
          .filter(each -> each.getOpcode() >= 0)
          .forEach(each -> positions.put(each, positions.size()));
      Map<Integer, Map<Integer, Change>> sites = new HashMap<>();
      MutantFinder.Found previous = null;
      for (MutantFinder.Found each : MutantFinder.of(method)) {
        int id = mutants.size();
        if (previous != null && each.compares(previous)) {
          limits.set(id - 1);
        }
        previous = each;
        SourceSpan where = new SourceSpan(file.toString(), MethodCode.line(each.at()), 0);
        mutants.add(
            new Mutant(id, method.title(), each.kind(), where, each.text(), each.replacement()));
        methods.add(method);
        method
            .copies(each.at())
            .forEach(
                copy ->
                    sites
                        .computeIfAbsent(positions.get(copy), _ -> new TreeMap<>())
                        .put(id, each.change()));
      }
      changes.put(method.owner() + "." + method.name() + method.descriptor(), sites);
    }
  }

  public List<Mutant> all() {
    return mutants;
  }

  /**
   * The mutant whose distance shows how near a test is to killing this one. For the limit of a
   * comparison it is that of the boundary; else it is the mutant itself.
   */
  int guide(int mutant) {
    return limits.get(mutant) ? mutant + 1 : mutant;
  }

  /** The method that holds a mutant. */
  public MethodFacts method(int mutant) {
    return methods.get(mutant);
  }

  /**
   * What a child JVM needs to run the mutated build. Its edges are the mutants.
   *
   * @param tests the compiled tests; none for a JVM that runs candidates
   */
  public Messages.Setup setup(Map<String, byte[]> tests) {
    Map<String, byte[]> classes = new HashMap<>();
    unit.classNames().forEach(name -> classes.put(name, mutated(name, new HashSet<>())));
    return new Messages.Setup(
        unit.classPath().entries().stream().map(Path::toString).toList(),
        unit.name(),
        classes,
        tests,
        Map.of(),
        mutants.size(),
        List.of(),
        0);
  }

  /** A method that becomes too large keeps its code, so its mutants are never reached. */
  private byte[] mutated(String name, Set<String> tooLarge) {
    ClassNode node = new ClassNode();
    new ClassReader(unit.bytes(name)).accept(node, ClassReader.EXPAND_FRAMES);
    for (MethodNode method : node.methods) {
      var sites = changes.getOrDefault(name + "." + method.name + method.desc, Map.of());
      if (!sites.isEmpty() && !tooLarge.contains(method.name + method.desc)) {
        MutantInstrumenter.instrument(node, method, sites);
      }
    }
    try {
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      node.accept(writer);
      return writer.toByteArray();
    } catch (MethodTooLargeException e) {
      if (!tooLarge.add(e.getMethodName() + e.getDescriptor())) {
        throw e;
      }
      return mutated(name, tooLarge);
    }
  }
}
