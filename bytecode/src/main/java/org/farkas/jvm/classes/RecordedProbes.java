package org.farkas.jvm.classes;

import org.farkas.jvm.agent.existing.Recorder;
import org.jacoco.core.internal.flow.ClassProbesAdapter;
import org.jacoco.core.internal.instr.ClassInstrumenter;
import org.jacoco.core.internal.instr.IProbeArrayStrategy;
import org.jacoco.core.internal.instr.InstrSupport;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Adds JaCoCo's probes for the {@link Recorder}. The class gets no new member, so reflection sees
 * no change, and the project's own JaCoCo agent accepts it.
 */
@NullMarked
public final class RecordedProbes implements IProbeArrayStrategy {
  private final int slot;
  private final byte[] bytes;

  /**
   * Instruments a class.
   *
   * @throws IndexOutOfBoundsException if a method becomes too large
   * @throws IllegalStateException if the class is instrumented already
   */
  public RecordedProbes(byte[] original, int slot) {
    this.slot = slot;
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, 0);
    boolean frames = InstrSupport.needsFrames(InstrSupport.getMajorVersion(reader));
    reader.accept(
        new ClassProbesAdapter(new ClassInstrumenter(this, writer), frames),
        ClassReader.EXPAND_FRAMES);
    this.bytes = writer.toByteArray();
  }

  public byte[] bytes() {
    return bytes;
  }

  @Override
  public int storeInstance(MethodVisitor code, boolean initialiser, int variable) {
    InstrSupport.push(code, slot);
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC, Type.getInternalName(Recorder.class), "probes", "(I)[Z", false);
    code.visitVarInsn(Opcodes.ASTORE, variable);
    return 1;
  }

  @Override
  public void addMembers(ClassVisitor visitor, int probeCount) {}
}
