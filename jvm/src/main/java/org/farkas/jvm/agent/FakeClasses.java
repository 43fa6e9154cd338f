package org.farkas.jvm.agent;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/** Generates the class that an emitted test writes as a lambda or an anonymous class. */
@NullMarked
final class FakeClasses {
  private static final Type ANSWERS = Type.getType(Object[].class);

  private FakeClasses() {}

  /**
   * A subclass whose constructor takes an array of answers and then the arguments of its super
   * constructor. The n-th method with a result returns the n-th answer.
   */
  static byte[] generate(String name, Class<?> base, Messages.Call call) {
    Type self = Type.getObjectType(name.replace('.', '/'));
    Type parent = Type.getType(base.isInterface() ? Object.class : base);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    String[] interfaces =
        base.isInterface() ? new String[] {Type.getInternalName(base)} : new String[0];
    writer.visit(
        Opcodes.V1_8,
        Opcodes.ACC_PUBLIC,
        self.getInternalName(),
        null,
        parent.getInternalName(),
        interfaces);
    writer.visitField(Opcodes.ACC_PRIVATE, "answers", ANSWERS.getDescriptor(), null, null);

    GeneratorAdapter constructor =
        method(writer, "<init>", "(" + ANSWERS + call.descriptor().substring(1));
    constructor.loadThis();
    constructor.loadArg(0);
    constructor.putField(self, "answers", ANSWERS);
    constructor.loadThis();
    constructor.loadArgs(1, Type.getArgumentCount(call.descriptor()));
    constructor.visitMethodInsn(
        Opcodes.INVOKESPECIAL, parent.getInternalName(), "<init>", call.descriptor(), false);
    constructor.returnValue();
    constructor.endMethod();

    int answer = 0;
    for (String each : call.name().lines().toList()) {
      int split = each.indexOf('(');
      GeneratorAdapter method = method(writer, each.substring(0, split), each.substring(split));
      if (method.getReturnType().getSort() != Type.VOID) {
        method.loadThis();
        method.getField(self, "answers", ANSWERS);
        method.push(answer++);
        method.visitInsn(Opcodes.AALOAD);
        method.unbox(method.getReturnType());
      }
      method.returnValue();
      method.endMethod();
    }
    return writer.toByteArray();
  }

  private static GeneratorAdapter method(ClassWriter writer, String name, String descriptor) {
    MethodVisitor code = writer.visitMethod(Opcodes.ACC_PUBLIC, name, descriptor, null, null);
    return new GeneratorAdapter(code, Opcodes.ACC_PUBLIC, name, descriptor);
  }
}
