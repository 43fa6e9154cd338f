package org.farkas.jvm.sequence;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.fakes.Style;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something that a statement of a test can do. Each exists once, so they are compared by identity.
 */
@NullMarked
public final class Operation {
  private final Kind kind;
  private final Class<?> owner;
  private final @Nullable Member member;
  private final List<Method> fakedMethods;
  private final Messages.Call call;

  private final Style style;
  private final Map<String, Method> byKey = new HashMap<>();
  private final Map<Part, String> lines = new HashMap<>();

  private Operation(
      Kind kind, Class<?> owner, @Nullable Member member, Style style, List<Method> fakedMethods) {
    this.kind = kind;
    this.owner = owner;
    this.member = member;
    this.style = style;
    this.fakedMethods = fakedMethods;
    fakedMethods.forEach(each -> byKey.put(key(each), each));
    String name =
        kind == Kind.FAKE
            ? fakedMethods.stream()
                .filter(_ -> style == Style.SUBCLASS)
                .map(each -> "\n" + key(each))
                .collect(Collectors.joining("", style.name(), ""))
            : member == null || member instanceof Constructor ? "<init>" : member.getName();
    Class<?> declaring = member == null || kind == Kind.FAKE ? owner : member.getDeclaringClass();
    this.call =
        new Messages.Call(
            kind,
            declaring.getName(),
            name,
            member instanceof Executable code ? descriptor(code) : "()V",
            "",
            List.of());
  }

  private Operation(Kind kind, Class<?> owner, @Nullable Member member) {
    this(kind, owner, member, Style.SUBCLASS, List.of());
  }

  /**
   * Calls a method or constructor, or reads a field.
   *
   * @param owner the class of the receiver; it may be a subclass that tests cannot name
   */
  static Operation of(Member member, Class<?> owner) {
    Kind kind =
        member instanceof Method
            ? Kind.METHOD
            : member instanceof Field ? Kind.GET_FIELD : Kind.CONSTRUCTOR;
    return new Operation(kind, owner, member);
  }

  static Operation assigning(Field field, Class<?> owner) {
    return new Operation(Kind.SET_FIELD, owner, field);
  }

  /** Makes an array or a container of this class, or the class literal. */
  static Operation making(Kind kind, Class<?> type) {
    return new Operation(kind, type, null);
  }

  static Operation faking(
      Class<?> type, @Nullable Constructor<?> constructor, Style style, List<Method> methods) {
    return new Operation(Kind.FAKE, type, constructor, style, methods);
  }

  /** The name of a member as a class file has it, with the descriptor unless it is a field. */
  public static String key(Member member) {
    String name = member instanceof Constructor ? "<init>" : member.getName();
    return member instanceof Executable code ? name + descriptor(code) : name;
  }

  public static String descriptor(Executable code) {
    return code instanceof Method method
        ? org.objectweb.asm.Type.getMethodDescriptor(method)
        : org.objectweb.asm.Type.getConstructorDescriptor((Constructor<?>) code);
  }

  public Kind kind() {
    return kind;
  }

  public Class<?> owner() {
    return owner;
  }

  public @Nullable Member member() {
    return member;
  }

  /** The name of the method or field; {@code <init>} for a constructor. */
  public String name() {
    return kind == Kind.FAKE ? "<init>" : call.name();
  }

  /** The methods of a fake that can have answers. */
  public List<Method> fakedMethods() {
    return fakedMethods;
  }

  /** The one of them with this {@link #key}. */
  public Optional<Method> fakedMethod(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  /** How a fake is written. */
  public Style style() {
    return style;
  }

  /** Whether it makes a fake that a lambda can stand for. */
  public boolean isFunction() {
    return writtenMethods() == 1
        && owner.isInterface()
        && fakedMethods.getFirst().getTypeParameters().length == 0;
  }

  public boolean isMock() {
    return style.isMockito();
  }

  /** Whether its name says that it draws its result, and a test cannot pass it a seeded source. */
  public boolean isRandom() {
    return (name().startsWith("random") || name().endsWith("Random"))
        && !RandomGenerator.class.isAssignableFrom(result())
        && parameters().stream().noneMatch(RandomGenerator.class::isAssignableFrom);
  }

  /** The number of methods that a test writes for a fake even without answers. */
  public int writtenMethods() {
    return style == Style.SUBCLASS ? fakedMethods.size() : 0;
  }

  /** Whether its first argument is the object that it acts on. */
  public boolean hasReceiver() {
    return (member instanceof Method || member instanceof Field)
        && !Modifier.isStatic(member.getModifiers());
  }

  /**
   * Whether its first argument must not be null: a receiver, or the outer instance of an inner
   * class.
   */
  public boolean needsObject() {
    return hasReceiver()
        || (kind == Kind.CONSTRUCTOR
            && owner.isMemberClass()
            && !Modifier.isStatic(owner.getModifiers()));
  }

  /** Whether its arguments are elements, of which there may be any number. */
  public boolean hasElements() {
    return kind == Kind.ARRAY || kind == Kind.CONTAINER;
  }

  /** The erased type of its result. */
  public Class<?> result() {
    return switch (kind) {
      case METHOD -> ((Method) Objects.requireNonNull(member)).getReturnType();
      case GET_FIELD -> ((Field) Objects.requireNonNull(member)).getType();
      case SET_FIELD -> void.class;
      case CLASS -> Class.class;
      case CONSTRUCTOR, ARRAY, CONTAINER, FAKE -> owner;
    };
  }

  /** The erased types of its parameters, without the receiver. */
  public List<Class<?>> parameters() {
    return member instanceof Executable code
        ? List.of(code.getParameterTypes())
        : member instanceof Field field && kind == Kind.SET_FIELD
            ? List.of(field.getType())
            : List.of();
  }

  /** The types in its {@code throws} clause. */
  public List<Class<?>> declaredExceptions() {
    return member instanceof Executable code ? List.of(code.getExceptionTypes()) : List.of();
  }

  Messages.Call call(List<Part> parts, List<@Nullable Object> arguments) {
    StringBuilder text = new StringBuilder();
    parts.forEach(each -> text.append(lines.computeIfAbsent(each, Part::line)));
    return new Messages.Call(
        kind, call.owner(), call.name(), call.descriptor(), text.toString(), arguments);
  }

  @Override
  public String toString() {
    return owner.getSimpleName() + "." + name();
  }
}
