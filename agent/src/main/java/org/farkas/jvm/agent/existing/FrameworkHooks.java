package org.farkas.jvm.agent.existing;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes the methods through which frameworks report their tests call {@link TestEvents} first. */
@NullMarked
final class FrameworkHooks extends ClassVisitor {
  private static final String PLATFORM =
      "org/junit/platform/launcher/core/ExecutionListenerAdapter";
  private static final String NOTIFIER = "org/junit/runner/notification/RunNotifier";

  /** The class, its method, the hook, and how many local variables it gets, from the first on. */
  private static final String[][] HOOKS = {
    {PLATFORM, "executionStarted", "platformStarted", "2"},
    {PLATFORM, "executionFinished", "platformFinished", "3"},
    {NOTIFIER, "fireTestStarted", "junitStarted", "2"},
    {NOTIFIER, "fireTestFailure", "junitFailed", "2"},
    {NOTIFIER, "fireTestAssumptionFailed", "junitSkipped", "2"},
    {NOTIFIER, "fireTestFinished", "junitFinished", "2"},
    {"org/junit/runners/ParentRunner", "run", "classStarted", "0"},
    {"org/testng/internal/Invoker", "runTestListeners", "testngChanged", "2"},
    {"org/testng/internal/TestListenerHelper", "runTestListeners", "testngChanged", "2"},
    {"org/testng/internal/TestMethodWorker", "invokeBeforeClassMethods", "testngClass", "2"},
    {
      "org/testng/internal/invokers/TestMethodWorker",
      "invokeBeforeClassMethods",
      "testngClass",
      "2"
    },
    {"org/testng/TestRunner$ConfigurationListener", "onConfigurationFailure", "testngFailed", "2"},
  };

  private final String owner;

  private FrameworkHooks(String owner, ClassWriter writer) {
    super(Opcodes.ASM9, writer);
    this.owner = owner;
  }

  /** Null if the class needs no hook. */
  static byte @Nullable [] insert(String name, byte[] bytes) {
    for (String[] hook : HOOKS) {
      if (hook[0].equals(name)) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(bytes).accept(new FrameworkHooks(name, writer), 0);
        return writer.toByteArray();
      }
    }
    return null;
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
    int variables =
        Type.getArgumentCount(descriptor) + ((access & Opcodes.ACC_STATIC) == 0 ? 1 : 0);
    for (String[] hook : HOOKS) {
      Type[] arguments = new Type[Integer.parseInt(hook[3])];
      if (hook[0].equals(owner) && hook[1].equals(name) && arguments.length <= variables) {
        // The writer appends the method's own code to these instructions.
        for (int i = 0; i < arguments.length; i++) {
          arguments[i] = Type.getType(Object.class);
          code.visitVarInsn(Opcodes.ALOAD, i);
        }
        code.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            Type.getInternalName(TestEvents.class),
            hook[2],
            Type.getMethodDescriptor(Type.VOID_TYPE, arguments),
            false);
      }
    }
    return code;
  }
}
