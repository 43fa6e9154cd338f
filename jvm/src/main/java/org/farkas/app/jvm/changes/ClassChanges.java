package org.farkas.app.jvm.changes;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.jvm.classes.ClassDeclarations;
import org.farkas.jvm.classes.MethodGraph;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives a row to each changed declaration, and to new members that existing code can reach.
 *
 * @param sources the source file of a class; empty if it is outside the scope
 */
@NullMarked
public record ClassChanges(
    DiffJob job, MethodGraph was, MethodGraph now, Function<ClassNode, Optional<Path>> sources) {
  private static final String CHANGED =
      "its declaration has changed; callers and frameworks may depend on it";
  private static final String REACHED = "it is new, and existing code or a framework may use it";
  private static final String REFLECTED =
      "it is renamed or removed, and reflection or a library may use its name";
  private static final String INITIALISER = "<clinit>";

  /** The methods that the JDK finds by their names. */
  private static final Set<String> HOOKS =
      Set.of(INITIALISER, "readObject", "writeObject", "readResolve", "writeReplace");

  /** Call it after the methods have their rows. */
  public void report(Set<String> edited) {
    now.classes.forEach(
        (name, type) -> {
          ClassNode old = was.classes.get(name);
          if (old != null) {
            compare(old, type, edited);
          } else if (!ClassDeclarations.annotations(type.visibleAnnotations).isEmpty()) {
            open(type, "", REACHED);
          }
        });
    was.classes.forEach(
        (name, old) -> {
          if (!now.classes.containsKey(name)
              && ((old.access & Opcodes.ACC_PUBLIC) != 0
                  || !ClassDeclarations.annotations(old.visibleAnnotations).isEmpty())) {
            open(old, "", "it is removed");
          }
        });
  }

  private void compare(ClassNode old, ClassNode type, Set<String> edited) {
    if ((type.access & Opcodes.ACC_SYNTHETIC) != 0) {
      return;
    }
    boolean serialised =
        now.supertypes(type.name).contains("java/io/Serializable")
            || !ClassDeclarations.annotations(type.visibleAnnotations).isEmpty();
    if (!ClassDeclarations.of(old).equals(ClassDeclarations.of(type))
        || (serialised && !ClassDeclarations.shape(old).equals(ClassDeclarations.shape(type)))) {
      open(type, "", CHANGED);
    }
    compareFields(old, type);
    methods(now, type.name)
        .forEach(
            (key, method) -> {
              MethodGraph.Method earlier = was.methods.get(key);
              if (earlier == null) {
                if (isFound(now, key, method.node()) || overloads(type, method.node())) {
                  open(method, REACHED);
                }
              } else if (!ClassDeclarations.of(earlier.node())
                  .equals(ClassDeclarations.of(method.node()))) {
                open(method, CHANGED);
              } else if (edited.contains(key)
                  && !job.hasRow(it -> it.name().equals(method.title()))) {
                open(method, "its code has changed, and tests cannot call its class");
              }
            });
    methods(was, type.name)
        .forEach(
            (key, method) -> {
              boolean inherited =
                  (method.node().access & Opcodes.ACC_PRIVATE) == 0
                      && now.supertypes(type.name).stream()
                          .anyMatch(
                              it ->
                                  now.methods.containsKey(it + key.substring(type.name.length())));
              if (!now.methods.containsKey(key)
                  && (inherited || isFound(was, key, method.node()))
                  && !job.hasRow(it -> it.name().equals(method.title()))) {
                open(method, "it is removed, and was used without a direct call");
              } else if (!now.methods.containsKey(key)
                  && now.usesReflection()
                  && !job.hasRow(it -> it.name().equals(method.title()))) {
                open(method, REFLECTED);
              }
            });
  }

  private void compareFields(ClassNode old, ClassNode type) {
    for (FieldNode field : old.fields) {
      if ((field.access & Opcodes.ACC_SYNTHETIC) == 0
          && field(type, field.name)
              .map(it -> !ClassDeclarations.of(it).equals(ClassDeclarations.of(field)))
              .orElse(!ClassDeclarations.isHidden(field))) {
        open(type, "." + field.name, CHANGED);
      } else if (field(type, field.name).isEmpty() && isVisibleByName(field)) {
        open(type, "." + field.name, REFLECTED);
      }
    }
    for (FieldNode field : type.fields) {
      boolean hides =
          inherited(type)
              .flatMap(it -> field(it, field.name).stream())
              .anyMatch(it -> (it.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) == 0);
      if (field(old, field.name).isEmpty()
          && (hides
              || ((field.access & Opcodes.ACC_STATIC) == 0 && isVisibleByName(field))
              || field.name.equals("serialVersionUID")
              || !ClassDeclarations.annotations(field.visibleAnnotations).isEmpty())) {
        open(type, "." + field.name, REACHED);
      }
    }
  }

  /** No type shows which objects reach reflection, so any of the project may. */
  private boolean isVisibleByName(FieldNode field) {
    return (field.access & Opcodes.ACC_SYNTHETIC) == 0
        && ((field.access & Opcodes.ACC_STATIC) == 0 ? now.exposesFields() : now.usesReflection());
  }

  private static boolean isFound(MethodGraph graph, String key, MethodNode method) {
    return HOOKS.contains(method.name)
        || graph.overriders.contains(key)
        || !ClassDeclarations.annotations(method.visibleAnnotations).isEmpty();
  }

  /** Whether a call that chose another method, or a subclass that lacks it, may be affected. */
  private boolean overloads(ClassNode type, MethodNode added) {
    return (added.access & Opcodes.ACC_ABSTRACT) != 0
        || ((added.access & Opcodes.ACC_PRIVATE) == 0
            && inherited(type)
                .flatMap(it -> it.methods.stream())
                .anyMatch(
                    it ->
                        it.name.equals(added.name)
                            && ((it.access & Opcodes.ACC_VARARGS) != 0
                                || Type.getArgumentCount(it.desc)
                                    == Type.getArgumentCount(added.desc))));
  }

  private Stream<ClassNode> inherited(ClassNode type) {
    return was.supertypes(type.name).stream().flatMap(it -> Stream.ofNullable(was.classes.get(it)));
  }

  private static Optional<FieldNode> field(ClassNode type, String name) {
    return type.fields.stream().filter(it -> it.name.equals(name)).findFirst();
  }

  private static Map<String, MethodGraph.Method> methods(MethodGraph graph, String owner) {
    return graph.methods.subMap(owner + ".", owner + "/");
  }

  private void open(ClassNode type, String member, String reason) {
    sources
        .apply(type)
        .ifPresent(
            it ->
                job.leaveOpen(
                    type.name.replaceFirst(".*/", "").replace('$', '.') + member, it, 0, reason));
  }

  private void open(MethodGraph.Method method, String reason) {
    sources
        .apply(method.owner())
        .ifPresent(it -> job.leaveOpen(method.title(), it, method.line(), reason));
  }
}
