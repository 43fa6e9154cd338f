package org.farkas.benchmarks.field.whole;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.Share;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.data.ExecutionDataStore;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces the bodies of covered public Java methods by a plain return, one at a time, and counts
 * those for which a suite fails.
 */
@NullMarked
final class JavaPlainReturns {
  /** Runs the suites with a folder of classes first on the class path. */
  interface Suites {
    boolean passWith(Path classes, String changedClass) throws IOException;
  }

  private record Method(String className, ClassReader bytes, int index) {}

  private JavaPlainReturns() {}

  static Share caught(
      JavaSources sources, ExecutionDataStore probes, int count, Path scratch, Suites suites)
      throws IOException {
    List<Method> all = new ArrayList<>();
    for (Map.Entry<String, byte[]> each : new TreeMap<>(sources.classes().bytes()).entrySet()) {
      all.addAll(covered(each.getKey(), each.getValue(), probes));
    }
    Collections.shuffle(all, new Random(1));
    List<Method> sample = all.stream().limit(count).toList();
    int caught = 0;
    for (Method each : sample) {
      ClassNode type = read(each.bytes);
      MethodNode method = type.methods.get(each.index);
      empty(method);
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      type.accept(writer);
      Path classes = Files.createTempDirectory(scratch, "plain-return");
      Path file = classes.resolve(type.name + ".class");
      Files.createDirectories(file.resolveSibling(""));
      Files.write(file, writer.toByteArray());
      if (suites.passWith(classes, each.className)) {
        System.err.println("A plain return survives: " + each.className + "." + method.name);
      } else {
        caught++;
      }
    }
    return new Share(caught, sample.size());
  }

  private static List<Method> covered(String name, byte[] bytes, ExecutionDataStore probes)
      throws IOException {
    CoverageBuilder coverage = new CoverageBuilder();
    new Analyzer(probes, coverage).analyzeClass(bytes, name);
    List<String> executed =
        coverage.getClasses().stream()
            .flatMap(it -> it.getMethods().stream())
            .filter(it -> it.getMethodCounter().getCoveredCount() > 0)
            .map(it -> it.getName() + it.getDesc())
            .toList();
    ClassNode type = read(new ClassReader(bytes));
    return type.methods.stream()
        .filter(it -> (type.access & it.access & Opcodes.ACC_PUBLIC) != 0)
        .filter(it -> !it.name.startsWith("<") && executed.contains(it.name + it.desc))
        .filter(it -> !opcodes(it).equals(plainReturn(it)))
        .map(it -> new Method(name, new ClassReader(bytes), type.methods.indexOf(it)))
        .toList();
  }

  private static ClassNode read(ClassReader bytes) {
    ClassNode type = new ClassNode();
    bytes.accept(type, 0);
    return type;
  }

  private static List<Integer> opcodes(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .map(AbstractInsnNode::getOpcode)
        .filter(it -> it >= 0)
        .toList();
  }

  private static List<Integer> plainReturn(MethodNode method) {
    Type result = Type.getReturnType(method.desc);
    int end = result.getOpcode(Opcodes.IRETURN);
    return switch (result.getSort()) {
      case Type.VOID -> List.of(end);
      case Type.LONG -> List.of(Opcodes.LCONST_0, end);
      case Type.FLOAT -> List.of(Opcodes.FCONST_0, end);
      case Type.DOUBLE -> List.of(Opcodes.DCONST_0, end);
      case Type.OBJECT, Type.ARRAY -> List.of(Opcodes.ACONST_NULL, end);
      default -> List.of(Opcodes.ICONST_0, end);
    };
  }

  private static void empty(MethodNode method) {
    method.instructions.clear();
    method.tryCatchBlocks.clear();
    method.localVariables = null;
    method.visibleLocalVariableAnnotations = null;
    method.invisibleLocalVariableAnnotations = null;
    plainReturn(method).forEach(it -> method.instructions.add(new InsnNode(it)));
  }
}
