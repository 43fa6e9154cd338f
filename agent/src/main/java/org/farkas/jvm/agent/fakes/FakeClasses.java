package org.farkas.jvm.agent.fakes;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/** Generates the class that stands for an emitted test's lambda, anonymous class, proxy or mock. */
@NullMarked
public final class FakeClasses {
  private static final Type FAKE = Type.getType(Fake.class);
  private static final String ANSWER =
      "(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/Class;[Ljava/lang/Object;)Ljava/lang/Object;";

  private FakeClasses() {}

  /** The first line of a fake's description. The methods that a subclass overrides follow. */
  public static Style style(String description) {
    int end = description.indexOf('\n');
    return Style.valueOf(end < 0 ? description : description.substring(0, end));
  }

  /**
   * A subclass whose methods ask a {@link Fake}. Its constructor takes that, and then the arguments
   * of its super constructor. A mock has no constructor.
   */
  public static byte[] generate(
      String name, Class<?> base, String description, String superConstructor) {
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
    writer.visitField(Opcodes.ACC_PUBLIC, Fake.FIELD, FAKE.getDescriptor(), null, null);
    if (!style(description).isMockito()) {
      constructor(writer, self, parent, superConstructor);
    }
    boolean subclass = style(description) == Style.SUBCLASS;
    for (String each : subclass ? description.lines().skip(1).toList() : overridable(base)) {
      delegate(writer, self, each);
    }
    if (!subclass) {
      identity(writer, name);
    }
    return writer.toByteArray();
  }

  private static void constructor(ClassWriter writer, Type self, Type parent, String descriptor) {
    GeneratorAdapter code = method(writer, "<init>", "(" + FAKE + descriptor.substring(1));
    code.loadThis();
    code.loadArg(0);
    code.putField(self, Fake.FIELD, FAKE);
    code.loadThis();
    code.loadArgs(1, Type.getArgumentCount(descriptor));
    code.visitMethodInsn(
        Opcodes.INVOKESPECIAL, parent.getInternalName(), "<init>", descriptor, false);
    code.returnValue();
    code.endMethod();
  }

  private static void delegate(ClassWriter writer, Type self, String key) {
    int split = key.indexOf('(');
    GeneratorAdapter code = method(writer, key.substring(0, split), key.substring(split));
    Type result = code.getReturnType();
    code.loadThis();
    code.getField(self, Fake.FIELD, FAKE);
    code.loadThis();
    code.push(key);
    code.push(result.getSort() == Type.VOID ? Type.getType(Void.class) : result);
    code.loadArgArray();
    code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, FAKE.getInternalName(), "answer", ANSWER, false);
    if (result.getSort() != Type.VOID) {
      code.unbox(result);
    }
    code.returnValue();
    code.endMethod();
  }

  /** The names and descriptors of what a mock overrides. A bridge leads to one of these. */
  private static List<String> overridable(Class<?> base) {
    Map<String, Method> nearest = new LinkedHashMap<>();
    Stream.concat(
            Stream.<Class<?>>iterate(
                    base, each -> each != null && each != Object.class, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredMethods())),
            Stream.of(base.getMethods()))
        .forEach(
            each -> nearest.putIfAbsent(each.getName() + Type.getMethodDescriptor(each), each));
    int fixed = Modifier.STATIC | Modifier.PRIVATE | Modifier.FINAL;
    nearest.values().removeIf(each -> (each.getModifiers() & fixed) != 0 || hasTarget(each));
    nearest
        .keySet()
        .removeAll(
            Set.of(
                "equals(Ljava/lang/Object;)Z",
                "hashCode()I",
                "toString()Ljava/lang/String;",
                "finalize()V"));
    return List.copyOf(nearest.keySet());
  }

  /** Other bridges only make the method of a hidden superclass public. */
  private static boolean hasTarget(Method bridge) {
    return bridge.isBridge()
        && Stream.of(bridge.getDeclaringClass().getDeclaredMethods())
            .anyMatch(
                each ->
                    !each.isBridge()
                        && each.getName().equals(bridge.getName())
                        && each.getParameterCount() == bridge.getParameterCount());
  }

  /** A mock is equal only to itself, whatever its class says. */
  private static void identity(ClassWriter writer, String name) {
    GeneratorAdapter equals = method(writer, "equals", "(Ljava/lang/Object;)Z");
    equals.loadThis();
    equals.loadArg(0);
    equals.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        FAKE.getInternalName(),
        "isSame",
        "(Ljava/lang/Object;Ljava/lang/Object;)Z",
        false);
    equals.returnValue();
    equals.endMethod();
    GeneratorAdapter hash = method(writer, "hashCode", "()I");
    hash.loadThis();
    hash.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        "java/lang/System",
        "identityHashCode",
        "(Ljava/lang/Object;)I",
        false);
    hash.returnValue();
    hash.endMethod();
    GeneratorAdapter text = method(writer, "toString", "()Ljava/lang/String;");
    text.push(name);
    text.returnValue();
    text.endMethod();
  }

  private static GeneratorAdapter method(ClassWriter writer, String name, String descriptor) {
    MethodVisitor code = writer.visitMethod(Opcodes.ACC_PUBLIC, name, descriptor, null, null);
    return new GeneratorAdapter(code, Opcodes.ACC_PUBLIC, name, descriptor);
  }

  /** A constructor that runs only that of {@code Object}, as Mockito's Objenesis makes it. */
  public static Constructor<?> allocator(Class<?> type) throws ReflectiveOperationException {
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    return (Constructor<?>)
        factory
            .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(
                factory.getMethod("getReflectionFactory").invoke(null),
                type,
                Object.class.getConstructor());
  }
}
