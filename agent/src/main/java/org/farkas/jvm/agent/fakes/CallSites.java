package org.farkas.jvm.agent.fakes;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.commons.GeneratorAdapter;

/** Lets {@link ClassFakes} take over the static calls and the creations of a method. */
@NullMarked
public final class CallSites extends MethodVisitor {
  private static final Pattern NEVER_FAKED =
      Pattern.compile("(java|org/farkas/jvm/agent)/.*|.*(Exception|Error|\\$.*)");

  private final String className;
  private final AnalyzerAdapter frames;

  private CallSites(String className, AnalyzerAdapter frames) {
    super(Opcodes.ASM9, frames);
    this.className = className;
    this.frames = frames;
  }

  /** The prepared class; unchanged if it is too old to have stack map frames, or too large. */
  public static byte[] prepared(byte[] bytes) {
    try {
      ClassReader reader = new ClassReader(bytes);
      if (reader.readUnsignedShort(6) < Opcodes.V1_7) {
        return bytes;
      }
      String owner = reader.getClassName();
      ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
      reader.accept(
          new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
              MethodVisitor next =
                  super.visitMethod(access, name, descriptor, signature, exceptions);
              return name.equals("<clinit>")
                  ? next
                  : new CallSites(
                      owner, new AnalyzerAdapter(owner, access, name, descriptor, next));
            }
          },
          ClassReader.EXPAND_FRAMES);
      return writer.toByteArray();
    } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
      return bytes;
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean onInterface) {
    boolean creates = name.equals("<init>") && isCreation(descriptor);
    if ((opcode != Opcodes.INVOKESTATIC && !creates)
        || frames.stack == null
        || owner.equals(className)
        || NEVER_FAKED.matcher(owner).matches()) {
      super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
      return;
    }
    String key =
        ClassFakes.key(creates ? Style.CONSTRUCTION : Style.STATIC, owner.replace('/', '.'));
    Type result = creates ? Type.getObjectType(owner) : Type.getReturnType(descriptor);
    GeneratorAdapter code = new GeneratorAdapter(frames, Opcodes.ACC_STATIC, "", "()V");
    code.push(key);
    hook("isOpen", "(Ljava/lang/String;)Z");
    Alternatives.write(
        frames,
        () -> {
          for (Type each : List.of(Type.getArgumentTypes(descriptor)).reversed()) {
            code.valueOf(each);
            hook("pass", "(Ljava/lang/Object;)V");
          }
          code.visitInsn(creates ? Opcodes.POP2 : Opcodes.NOP);
          code.push(key);
          code.push(name + descriptor);
          code.push(result.getSize() == 0 ? Type.getType(Void.class) : result);
          hook("call", "(Ljava/lang/String;Ljava/lang/String;Ljava/lang/Class;)Ljava/lang/Object;");
          code.unbox(result);
          code.visitInsn(result.getSize() == 0 ? Opcodes.POP : Opcodes.NOP);
        },
        () -> frames.visitMethodInsn(opcode, owner, name, descriptor, onInterface));
  }

  /** Whether the stack has two copies of a new object below the arguments of a constructor. */
  private boolean isCreation(String descriptor) {
    List<Object> stack = frames.stack;
    int receiver =
        stack == null ? 0 : stack.size() - (Type.getArgumentsAndReturnSizes(descriptor) >> 2);
    return stack != null
        && receiver > 0
        && stack.get(receiver) instanceof Label made
        && stack.indexOf(made) == receiver - 1
        && !frames.locals.contains(made);
  }

  private void hook(String name, String descriptor) {
    frames.visitMethodInsn(
        Opcodes.INVOKESTATIC, Type.getInternalName(ClassFakes.class), name, descriptor, false);
  }
}
