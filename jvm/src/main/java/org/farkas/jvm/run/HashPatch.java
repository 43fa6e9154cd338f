package org.farkas.jvm.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A patch for {@code java.base} that sets the order of hash tables. What a test sees both with the
 * normal and with the reversed order hardly depends on the order of a {@code HashMap} or {@code
 * HashSet}, which is not specified.
 */
@NullMarked
final class HashPatch {
  private static final String ENUM = "java/lang/Enum";

  private HashPatch() {}

  /**
   * Writes the patch into an empty folder, and returns the JVM option that applies it. The hash
   * code of an enum constant becomes its ordinal, so that it is the same in two JVMs.
   *
   * @param reversed whether the buckets of hash tables are in reverse order
   */
  static String option(Path folder, boolean reversed) throws IOException {
    write(folder, ENUM, "hashCode", HashPatch::returnOrdinal);
    if (reversed) {
      write(folder, "java/util/HashMap", "hash", HashPatch::invertResult);
      write(folder, "java/util/concurrent/ConcurrentHashMap", "spread", HashPatch::invertResult);
    }
    return "--patch-module=java.base=" + folder;
  }

  private static void write(Path folder, String owner, String method, Consumer<InsnList> change)
      throws IOException {
    ClassNode node = new ClassNode();
    new ClassReader(owner).accept(node, 0);
    node.methods.stream()
        .filter(each -> each.name.equals(method))
        .forEach(each -> change.accept(each.instructions));
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    node.accept(writer);
    Path file = folder.resolve(owner + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, writer.toByteArray());
  }

  private static void returnOrdinal(InsnList code) {
    for (AbstractInsnNode each : returns(code)) {
      code.insertBefore(each, new InsnNode(Opcodes.POP));
      code.insertBefore(each, new VarInsnNode(Opcodes.ALOAD, 0));
      code.insertBefore(each, new FieldInsnNode(Opcodes.GETFIELD, ENUM, "ordinal", "I"));
    }
  }

  private static void invertResult(InsnList code) {
    for (AbstractInsnNode each : returns(code)) {
      code.insertBefore(each, new LdcInsnNode(Integer.MAX_VALUE));
      code.insertBefore(each, new InsnNode(Opcodes.IXOR));
    }
  }

  private static List<AbstractInsnNode> returns(InsnList code) {
    return Stream.of(code.toArray()).filter(each -> each.getOpcode() == Opcodes.IRETURN).toList();
  }
}
