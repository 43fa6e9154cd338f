package org.farkas.jvm.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A patch for {@code java.base} that reverses the order of the buckets in hash tables. What a test
 * sees both with and without it hardly depends on the order of a {@code HashMap} or {@code
 * HashSet}, which is not specified.
 */
@NullMarked
final class ReversedHashing {
  /** By class, the method that turns a hash code into the number from which the bucket is taken. */
  private static final Map<String, String> SPREADERS =
      Map.of("java/util/HashMap", "hash", "java/util/concurrent/ConcurrentHashMap", "spread");

  private ReversedHashing() {}

  /** Writes the patch into an empty folder, and returns the JVM option that applies it. */
  static String option(Path folder) throws IOException {
    for (Map.Entry<String, String> each : SPREADERS.entrySet()) {
      ClassNode node = new ClassNode();
      new ClassReader(each.getKey()).accept(node, 0);
      node.methods.stream()
          .filter(method -> method.name.equals(each.getValue()))
          .forEach(ReversedHashing::invert);
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      node.accept(writer);
      Path file = folder.resolve(each.getKey() + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, writer.toByteArray());
    }
    return "--patch-module=java.base=" + folder;
  }

  private static void invert(MethodNode method) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each.getOpcode() == Opcodes.IRETURN) {
        method.instructions.insertBefore(each, new LdcInsnNode(Integer.MAX_VALUE));
        method.instructions.insertBefore(each, new InsnNode(Opcodes.IXOR));
      }
    }
  }
}
