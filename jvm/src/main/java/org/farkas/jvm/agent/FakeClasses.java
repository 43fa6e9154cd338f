package org.farkas.jvm.agent;

import java.util.ArrayList;
import java.util.List;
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
  private static final Type CALLS = Type.getType(List.class);
  private static final String CALLED = "(Ljava/util/List;Ljava/lang/String;[Ljava/lang/Object;)V";

  private FakeClasses() {}

  /**
   * A subclass whose constructor takes an array of answers and then the arguments of its super
   * constructor. The n-th method with a result returns the n-th answer. All methods record their
   * calls.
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
    writer.visitField(Opcodes.ACC_PUBLIC, Views.CALLS_FIELD, CALLS.getDescriptor(), null, null);

    GeneratorAdapter constructor =
        method(writer, "<init>", "(" + ANSWERS + call.descriptor().substring(1));
    constructor.loadThis();
    constructor.loadArg(0);
    constructor.putField(self, "answers", ANSWERS);
    constructor.loadThis();
    constructor.newInstance(Type.getType(ArrayList.class));
    constructor.dup();
    constructor.visitMethodInsn(
        Opcodes.INVOKESPECIAL, "java/util/ArrayList", "<init>", "()V", false);
    constructor.putField(self, Views.CALLS_FIELD, CALLS);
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
      method.loadThis();
      method.getField(self, Views.CALLS_FIELD, CALLS);
      method.push(each);
      method.loadArgArray();
      method.visitMethodInsn(
          Opcodes.INVOKESTATIC, Type.getInternalName(Views.class), "called", CALLED, false);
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
