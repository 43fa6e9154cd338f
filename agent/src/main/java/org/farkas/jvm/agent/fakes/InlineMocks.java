package org.farkas.jvm.agent.fakes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Imitates Mockito's inline mock maker, which also mocks final classes and methods. */
@NullMarked
public final class InlineMocks {
  private static final String SETTING = "mockito-extensions/org.mockito.plugins.MockMaker";

  private InlineMocks() {}

  /** Whether a class path uses it: by default from Mockito 5 on, or because a setting says so. */
  public static boolean areUsed(ClassLoader classPath) {
    try (InputStream setting = classPath.getResourceAsStream(SETTING)) {
      if (setting != null) {
        return new String(setting.readAllBytes(), StandardCharsets.UTF_8)
            .matches("(?s).*(mock-maker-inline|InlineByteBuddyMockMaker).*");
      }
    } catch (IOException _) {
      return false;
    }
    return classPath.getResource("org/mockito/ArgumentMatchers.class") != null
        && classPath.getResource("org/mockito/internal/matchers/VarargMatcher.class") == null;
  }

  /** The class without {@code final}, so that a fake can extend it. Enums and records keep it. */
  public static byte[] opened(byte[] bytes) {
    try {
      ClassReader reader = new ClassReader(bytes);
      if ((reader.getAccess() & Opcodes.ACC_ENUM) != 0
          || "java/lang/Record".equals(reader.getSuperName())) {
        return bytes;
      }
      ClassWriter writer = new ClassWriter(reader, 0);
      reader.accept(new Opener(writer), 0);
      return writer.toByteArray();
    } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
      return bytes; // the JVM says what is wrong with it
    }
  }

  private static final class Opener extends ClassVisitor {
    Opener(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visit(
        int version, int access, String name, String signature, String parent, String[] others) {
      super.visit(version, access & ~Opcodes.ACC_FINAL, name, signature, parent, others);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      return super.visitMethod(
          access & ~Opcodes.ACC_FINAL, name, descriptor, signature, exceptions);
    }
  }
}
