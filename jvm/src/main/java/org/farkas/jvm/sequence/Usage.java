package org.farkas.jvm.sequence;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.fakes.Holders;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * What some methods do with other objects, also through the project's helpers that they call. It
 * tells which answers a fake needs, and which properties an input needs.
 */
@NullMarked
public final class Usage {
  private static final int MAX_DEPTH = 3;
  private static final int MAX_HELPERS = 120;

  private final ProjectClasses classes;

  /** By the key of a method, the classes on which it is called. */
  private final Map<String, Set<String>> owners = new HashMap<>();

  private final Map<String, List<Class<?>>> resultTypes = new HashMap<>();
  private final Map<Operation, List<Method>> calledOn = new HashMap<>();
  private final Set<String> lambdas = new HashSet<>();
  private final Set<Class<?>> created = new LinkedHashSet<>();
  private final Map<Class<?>, List<Method>> callbacks = new HashMap<>();
  private final Set<String> texts = new HashSet<>();
  private final Set<Class<?>> holders = new LinkedHashSet<>();
  private final Map<String, Set<String>> statics = new LinkedHashMap<>();
  private final Set<String> checked = new HashSet<>();
  private final Set<String> used = new HashSet<>();
  private final Set<String> properties = new HashSet<>();
  private final List<Class<?>> caught = new ArrayList<>();

  Usage(ProjectClasses classes, List<MethodFacts> methods) {
    this.classes = classes;
    methods.forEach(this::readClassArguments);
    methods.forEach(this::readNullChecks);
    methods.stream()
        .flatMap(each -> each.code().node().tryCatchBlocks.stream())
        .flatMap(each -> Stream.ofNullable(each.type))
        .distinct()
        .forEach(each -> classes.find(each).ifPresent(caught::add));
    Set<MethodNode> seen = new HashSet<>();
    List<MethodNode> level = methods.stream().map(each -> each.code().node()).toList();
    for (int depth = 0; depth <= MAX_DEPTH; depth++) {
      List<MethodNode> next = new ArrayList<>();
      for (MethodNode each : level) {
        if (seen.size() < methods.size() + MAX_HELPERS && seen.add(each)) {
          each.instructions.forEach(instruction -> read(instruction, next));
        }
      }
      level = next;
    }
  }

  private void read(AbstractInsnNode instruction, List<MethodNode> helpers) {
    switch (instruction) {
      case MethodInsnNode call -> {
        called(call.owner, call.name, call.desc, helpers);
        if (call.getOpcode() == Opcodes.INVOKESTATIC && Holders.isHolder(call.owner)) {
          classes.find(call.owner).ifPresent(holders::add);
        }
        int next = call.getNext() == null ? -1 : call.getNext().getOpcode();
        if (next != Opcodes.POP && next != Opcodes.POP2) {
          used.add(call.name + call.desc);
        }
        if (next == Opcodes.CHECKCAST) {
          resultType(call, ((TypeInsnNode) call.getNext()).desc);
        }
      }
      case InvokeDynamicInsnNode dynamic -> {
        lambdas.add(Type.getReturnType(dynamic.desc).getClassName());
        for (Object each : dynamic.bsmArgs) {
          if (each instanceof Handle method) {
            called(method.getOwner(), method.getName(), method.getDesc(), helpers);
            used.add(method.getName() + method.getDesc());
          }
        }
      }
      case FieldInsnNode field when field.getOpcode() == Opcodes.GETFIELD ->
          properties.add(field.name);
      case FieldInsnNode field when field.getOpcode() == Opcodes.GETSTATIC ->
          statics.computeIfAbsent(field.owner, _ -> new HashSet<>()).add(field.name);
      case LdcInsnNode constant when constant.cst instanceof String text -> texts.add(text);
      case TypeInsnNode creation
          when creation.getOpcode() == Opcodes.NEW && classes.isUnderTest(creation.desc) ->
          classes
              .find(creation.desc)
              .filter(each -> each.getEnclosingClass() != null)
              .ifPresent(created::add);
      default -> {}
    }
  }

  private void called(String owner, String name, String descriptor, List<MethodNode> helpers) {
    if (owners
        .computeIfAbsent(name + descriptor, _ -> new HashSet<>())
        .add(owner.replace('/', '.'))) {
      if (descriptor.startsWith("()")) {
        properties.add(Part.property(name));
      }
      classes.helper(owner, name, descriptor).ifPresent(helpers::add);
    }
  }

  /** In {@code find(User.class, id)}, the literal tells the type of the result. */
  private void readClassArguments(MethodFacts method) {
    for (AbstractInsnNode each : method.code().node().instructions) {
      if (each instanceof MethodInsnNode call && call.desc.contains("Ljava/lang/Class;")) {
        for (int i = 0; i < Type.getArgumentCount(call.desc); i++) {
          if (method.expressions().operand(call, i) instanceof LdcInsnNode constant
              && constant.cst instanceof Type type) {
            resultType(call, type.getInternalName());
          }
        }
      }
    }
  }

  private void readNullChecks(MethodFacts method) {
    Map<Integer, MethodInsnNode> stored = new HashMap<>();
    for (AbstractInsnNode each : method.code().node().instructions) {
      if (each instanceof VarInsnNode store
          && store.getOpcode() == Opcodes.ASTORE
          && method.expressions().operand(store, 0) instanceof MethodInsnNode call) {
        stored.put(store.var, call);
      } else if (each.getOpcode() == Opcodes.IFNULL || each.getOpcode() == Opcodes.IFNONNULL) {
        AbstractInsnNode operand = method.expressions().operand(each, 0);
        if ((operand instanceof VarInsnNode load ? stored.get(load.var) : operand)
            instanceof MethodInsnNode call) {
          checked.add(call.name + call.desc);
        }
      }
    }
  }

  private void resultType(MethodInsnNode call, String name) {
    List<Class<?>> known =
        resultTypes.computeIfAbsent(call.name + call.desc, _ -> new ArrayList<>());
    classes.find(name).filter(each -> !known.contains(each)).ifPresent(known::add);
  }

  /** Whether the method may be called on an object of this type. */
  public boolean calls(Class<?> type, Method method) {
    return owners.getOrDefault(Operation.key(method), Set.of()).stream()
        .flatMap(each -> classes.find(each).stream())
        .anyMatch(each -> each.isAssignableFrom(type));
  }

  /** Whether any method is called on an object that is declared with this type. */
  public boolean callsAnyOf(Class<?> type) {
    return owners.values().stream().anyMatch(each -> each.contains(type.getName()));
  }

  /** Whether the methods compare a result of this method with null. */
  public boolean checksResultOf(Method method) {
    return checked.contains(Operation.key(method));
  }

  /** The methods of a fake that may be called. */
  public List<Method> calledOn(Operation fake) {
    return calledOn.computeIfAbsent(
        fake, _ -> fake.fakedMethods().stream().filter(each -> calls(fake.owner(), each)).toList());
  }

  /**
   * The methods of a type that the code implements by a lambda, or in a nested class that it
   * creates.
   */
  public List<Method> callbacksOf(Class<?> type) {
    return callbacks.computeIfAbsent(type, this::findCallbacks);
  }

  private List<Method> findCallbacks(Class<?> type) {
    boolean lambda = lambdas.contains(type.getName());
    Set<String> overridden =
        created.stream()
            .filter(each -> type != Object.class && type != each && type.isAssignableFrom(each))
            .flatMap(each -> Stream.of(each.getDeclaredMethods()))
            .map(Operation::key)
            .collect(Collectors.toSet());
    return !lambda && overridden.isEmpty()
        ? List.of()
        : Operations.methods(type).stream()
            .filter(
                each ->
                    each.getDeclaringClass() != Object.class
                        && !Modifier.isStatic(each.getModifiers()))
            .filter(
                each ->
                    (lambda && Modifier.isAbstract(each.getModifiers()))
                        || overridden.contains(Operation.key(each)))
            .toList();
  }

  /** Whether the code has this string constant. */
  public boolean mentions(String text) {
    return texts.contains(text);
  }

  /** Whether the method is called, and every call drops its result. */
  public boolean ignoresResultOf(Method method) {
    String key = Operation.key(method);
    return owners.containsKey(key) && !used.contains(key);
  }

  /** The classes that the results of a generic method are cast to, or that it is asked for. */
  public List<Class<?>> resultTypesOf(Method method) {
    return resultTypes.getOrDefault(Operation.key(method), List.of());
  }

  /** Whether a field of this name is read, or its getter is called. */
  public boolean reads(String property) {
    return properties.contains(property);
  }

  /** The {@link Holders} that are asked for their values. */
  public Set<Class<?>> holders() {
    return holders;
  }

  /** By the internal name of their class, the static fields that are read. */
  Map<String, Set<String>> staticFields() {
    return statics;
  }

  /** The exceptions that the methods themselves catch. */
  public List<Class<?>> caught() {
    return caught;
  }
}
