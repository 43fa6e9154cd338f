package org.farkas.jvm.sequence;

import java.lang.reflect.Modifier;
import java.net.Socket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Tells the objects that a class works with, which tests replace by fakes, from its data. */
@NullMarked
public final class Collaborators {
  private static final int MAX_DEPTH = 2;
  private static final Pattern NAME =
      Pattern.compile(
          ".*(Service|Repository|Dao|DAO|Client|Gateway|Facade|Publisher|Sender|Mailer|Notifier|Api"
              + "|API|Events|(Jdbc|Rest|Jms|Kafka|Redis|Mongo|Rabbit|Transaction)Template|EntityManager)");
  private static final Pattern OF_JDK =
      Pattern.compile("javax?\\.sql\\..*|java\\.util\\.concurrent\\.\\w*Executor\\w*");
  static final Pattern INPUT_OUTPUT =
      Pattern.compile(
          "java/(sql/(Driver|Conn|\\w*Statement).*|nio/file/Files|io/(File\\w+|RandomAccessFile)"
              + "|net/(http/.*|\\w*Socket|\\w*URLConnection)|lang/ProcessBuilder)|javax/sql/.*");

  /** What tests pass for a type. */
  public enum Role {
    /** A real object; a fake only if that fails. */
    DATA,
    /** It does input or output, so mostly a fake. */
    RESOURCE,
    /** Always a fake. */
    COLLABORATOR
  }

  private final Catalog catalog;
  private final ProjectClasses classes;
  private final Map<Class<?>, Role> roles = new HashMap<>();
  private final Set<Class<?>> held = new HashSet<>();
  private final Set<Class<?>> given = new HashSet<>();
  private final Set<Class<?>> injected = new HashSet<>();
  private final Set<String> comparedWithNull = new HashSet<>();

  Collaborators(Catalog catalog, ProjectClasses classes) {
    this.catalog = catalog;
    this.classes = classes;
    catalog.unit().classNames().stream()
        .flatMap(each -> classes.find(each).stream())
        .flatMap(each -> Stream.<Class<?>>iterate(each, Objects::nonNull, Class::getSuperclass))
        .flatMap(each -> classes.node(each.getName()).stream())
        .forEach(this::read);
    catalog.unit().methods().forEach(this::readNullChecks);
  }

  private void read(ClassNode node) {
    for (FieldNode field : node.fields) {
      if ((field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == 0) {
        add(Type.getType(field.desc), held);
        if (ProjectClasses.isInjected(field)) {
          add(Type.getType(field.desc), injected);
        }
      }
    }
    for (MethodNode method : node.methods) {
      if (ProjectClasses.isInjected(method)
          || (method.name.equals("<init>") && ProjectClasses.isBean(node))) {
        Stream.of(Type.getArgumentTypes(method.desc)).forEach(each -> add(each, injected));
      } else if (method.name.equals("<init>")
          && node.name.replace('/', '.').equals(catalog.unit().name())) {
        Stream.of(Type.getArgumentTypes(method.desc)).forEach(each -> add(each, given));
      }
    }
  }

  private void add(Type type, Set<Class<?>> types) {
    if (type.getSort() == Type.OBJECT) {
      classes.find(type.getClassName()).ifPresent(types::add);
    }
  }

  private void readNullChecks(MethodFacts method) {
    for (AbstractInsnNode each : method.code().node().instructions) {
      if (each.getOpcode() == Opcodes.IFNULL || each.getOpcode() == Opcodes.IFNONNULL) {
        AbstractInsnNode operand = method.expressions().operand(each, 0);
        if (operand instanceof FieldInsnNode field) {
          comparedWithNull.add(Type.getType(field.desc).getClassName());
        } else if (operand instanceof VarInsnNode) {
          Stream.of(Type.getArgumentTypes(method.descriptor()))
              .forEach(type -> comparedWithNull.add(type.getClassName()));
        }
      }
    }
  }

  public Role roleOf(Class<?> type) {
    Role known = roles.get(type);
    if (known == null) {
      known = find(type);
      roles.put(type, known);
    }
    return known;
  }

  public boolean includes(Class<?> type) {
    return roleOf(type) == Role.COLLABORATOR;
  }

  /** Whether a type is a collaborator or a resource that the unit never compares with null. */
  public boolean isRequired(Class<?> type) {
    return roleOf(type) != Role.DATA && !comparedWithNull.contains(type.getName());
  }

  private Role find(Class<?> type) {
    if (type.isPrimitive()
        || type.isArray()
        || type.isAssignableFrom(catalog.top())
        || Throwable.class.isAssignableFrom(type)) {
      return Role.DATA;
    }
    boolean collaborator =
        Visibility.isJdk(type)
            ? type == Socket.class
                || (OF_JDK.matcher(type.getName()).matches()
                    && (held.contains(type)
                        || (type.isInterface() && type.getName().contains(".sql."))))
            : injected.contains(type) || isBean(type) || (held.contains(type) && isService(type));
    Role role =
        collaborator
            ? Role.COLLABORATOR
            : (held.contains(type)
                        || (!catalog.isOfLibrary(type) && catalog.unit().classPath().hasMockito()))
                    && isResource(type, 0)
                ? Role.RESOURCE
                : Role.DATA;
    return role == Role.DATA || catalog.fakesOf(type).isEmpty() ? Role.DATA : role;
  }

  private boolean isBean(Class<?> type) {
    return !catalog.isUnderTest(type)
        && classes.node(type.getName()).filter(ProjectClasses::isBean).isPresent();
  }

  /**
   * By its name, because a bean implements it, or because the constructor takes it and nothing
   * does.
   */
  private boolean isService(Class<?> type) {
    if (NAME.matcher(type.getSimpleName()).matches()) {
      return true;
    }
    if (!type.isInterface() || catalog.isOfLibrary(type)) {
      return false;
    }
    List<Class<?>> all = catalog.subtypesOf(type);
    return all.stream().anyMatch(this::isBean)
        || (all.size() == 1
            && given.contains(type)
            && Stream.of(type.getDeclaredMethods())
                .allMatch(each -> Modifier.isAbstract(each.getModifiers())));
  }

  /** Whether a class, or one that it holds, uses files, the network, a database or a service. */
  boolean isResource(Class<?> type, int depth) {
    if (depth > 0 && (isBean(type) || NAME.matcher(type.getSimpleName()).matches())) {
      return true;
    }
    return depth <= MAX_DEPTH
        && classes.node(type.getName()).stream()
            .anyMatch(
                node ->
                    node.methods.stream()
                            .filter(each -> (each.access & Opcodes.ACC_STATIC) == 0)
                            .flatMap(each -> Stream.of(each.instructions.toArray()))
                            .anyMatch(
                                each ->
                                    each instanceof MethodInsnNode call
                                        && INPUT_OUTPUT.matcher(call.owner).matches())
                        || Stream.of(type.getDeclaredFields())
                            .filter(each -> !Modifier.isStatic(each.getModifiers()))
                            .anyMatch(each -> isResource(each.getType(), depth + 1)));
  }
}
