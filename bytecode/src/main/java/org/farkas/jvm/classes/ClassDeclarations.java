package org.farkas.jvm.classes;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** What a class file says apart from its code, as hashes. Callers and frameworks depend on it. */
@NullMarked
public final class ClassDeclarations {
  private static final int UNSEEN = Opcodes.ACC_DEPRECATED | Opcodes.ACC_STRICT;

  private ClassDeclarations() {}

  /** The annotations that a program can read, except those that only inform the compiler. */
  public static List<AnnotationNode> annotations(@Nullable List<AnnotationNode> all) {
    return all == null
        ? List.of()
        : all.stream().filter(it -> !it.desc.matches("Ljava/lang/\\w+;")).toList();
  }

  public static String of(ClassNode type) {
    return hash(
        out -> {
          out.visit(
              type.version,
              type.access & ~UNSEEN,
              type.name,
              null,
              type.superName,
              type.interfaces.stream().sorted().toArray(String[]::new));
          annotations(type.visibleAnnotations)
              .forEach(it -> it.accept(out.visitAnnotation(it.desc, true)));
          Stream.ofNullable(type.permittedSubclasses)
              .flatMap(List::stream)
              .sorted()
              .forEach(out::visitPermittedSubclass);
          Stream.ofNullable(type.recordComponents)
              .flatMap(List::stream)
              .forEach(it -> it.accept(out));
          type.fields.stream()
              .filter(it -> (it.access & Opcodes.ACC_ENUM) != 0)
              .forEach(it -> out.newUTF8(it.name));
          Optional.ofNullable(type.module).ifPresent(it -> it.accept(out));
          out.newUTF8(String.valueOf(type.signature).replaceAll("(?<=[<;])\\w+:|\\bT\\w+;", ""));
        });
  }

  /** The type and value of a private field matter only through the code that uses it. */
  public static String of(FieldNode field) {
    boolean hidden = isHidden(field);
    FieldNode copy =
        new FieldNode(
            field.access & ~UNSEEN & ~(hidden ? Opcodes.ACC_FINAL : 0),
            field.name,
            hidden ? "I" : field.desc,
            null,
            hidden ? null : field.value);
    copy.visibleAnnotations = annotations(field.visibleAnnotations);
    copy.visibleTypeAnnotations = field.visibleTypeAnnotations;
    return hash(copy::accept);
  }

  public static boolean isHidden(FieldNode field) {
    return (field.access & Opcodes.ACC_PRIVATE) != 0
        && !field.name.equals("serialVersionUID")
        && annotations(field.visibleAnnotations).isEmpty();
  }

  public static String of(MethodNode method) {
    boolean hidden = (method.access & Opcodes.ACC_PRIVATE) != 0;
    MethodNode copy =
        new MethodNode(
            hidden ? Opcodes.ACC_PRIVATE : method.access & ~UNSEEN,
            method.name,
            method.desc,
            null,
            null);
    copy.exceptions = hidden ? List.of() : method.exceptions.stream().sorted().toList();
    copy.visibleAnnotations = annotations(method.visibleAnnotations);
    copy.visibleParameterAnnotations = method.visibleParameterAnnotations;
    copy.visibleTypeAnnotations = method.visibleTypeAnnotations;
    copy.annotationDefault = method.annotationDefault;
    return hash(copy::accept);
  }

  /** What a serialiser sees of the objects of a class. */
  public static String shape(ClassNode type) {
    return of(type)
        + type.fields.stream()
            .filter(it -> (it.access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == 0)
            .map(it -> of(it) + it.desc)
            .toList()
        + type.methods.stream()
            .filter(it -> !annotations(it.visibleAnnotations).isEmpty())
            .map(ClassDeclarations::of)
            .sorted()
            .toList();
  }

  private static String hash(Consumer<ClassWriter> content) {
    ClassWriter writer = new ClassWriter(0);
    content.accept(writer);
    return ContentHash.ofBytes(writer.toByteArray());
  }
}
