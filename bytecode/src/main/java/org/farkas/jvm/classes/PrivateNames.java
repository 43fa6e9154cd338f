package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives renamed private members their old names. Any one-to-one pairing is sound, because the code
 * is compared afterwards.
 */
@NullMarked
final class PrivateNames {
  /** The JDK finds these by their names. */
  private static final Pattern HOOK =
      Pattern.compile(
          "(read|write)(Object(NoData)?|Resolve|Replace)|serial(VersionUID|PersistentFields)");

  /** In the keys of {@link SimpleRemapper}. */
  private final Map<String, String> oldNames = new HashMap<>();

  private record Member(String name, String descriptor, int access, boolean hidden) {
    String key(ClassNode owner) {
      return owner.name + "." + name + (descriptor.startsWith("(") ? descriptor : "");
    }
  }

  PrivateNames(Map<String, ClassNode> before, Map<String, ClassNode> after) {
    after.forEach(
        (name, type) -> {
          ClassNode old = before.get(name);
          if (old != null) {
            pair(old, type, after.values());
          }
        });
  }

  private void pair(ClassNode old, ClassNode type, Collection<ClassNode> users) {
    List<Member> added = new ArrayList<>(onlyIn(type, old));
    for (Member gone : onlyIn(old, type)) {
      added.stream()
          .filter(it -> it.descriptor.equals(gone.descriptor) && it.access == gone.access)
          .findFirst()
          .filter(_ -> users.stream().noneMatch(it -> names(it, type.name, gone.name)))
          .ifPresent(
              it -> {
                added.remove(it);
                oldNames.put(it.key(type), gone.name);
              });
    }
  }

  /** The old name may still be in use, for an inherited member. */
  private static boolean names(ClassNode user, String owner, String name) {
    return user.methods.stream()
        .flatMap(it -> Stream.of(it.instructions.toArray()))
        .anyMatch(
            it ->
                (it instanceof FieldInsnNode field
                        && field.owner.equals(owner)
                        && field.name.equals(name))
                    || (it instanceof MethodInsnNode call
                        && call.owner.equals(owner)
                        && call.name.equals(name)));
  }

  private static List<Member> onlyIn(ClassNode own, ClassNode other) {
    Set<String> shared = members(other).map(it -> it.key(other)).collect(Collectors.toSet());
    return members(own)
        .filter(
            it -> it.hidden && !shared.contains(it.key(own)) && !HOOK.matcher(it.name).matches())
        .toList();
  }

  private static Stream<Member> members(ClassNode type) {
    return Stream.concat(
        type.fields.stream()
            .map(
                it ->
                    new Member(
                        it.name,
                        it.desc,
                        it.access,
                        ClassDeclarations.isHidden(it) && type.recordComponents == null)),
        type.methods.stream().map(it -> new Member(it.name, it.desc, it.access, isHidden(it))));
  }

  /** Whether only the code of its class is meant to call it. */
  static boolean isHidden(MethodNode method) {
    int kind = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC | Opcodes.ACC_NATIVE;
    return (method.access & kind) == Opcodes.ACC_PRIVATE
        && ClassDeclarations.annotations(method.visibleAnnotations).isEmpty()
        && !HOOK.matcher(method.name).matches();
  }

  boolean renamesAny() {
    return !oldNames.isEmpty();
  }

  /** A copy of a class of the new version. */
  ClassNode restored(ClassNode type) {
    ClassNode copy = new ClassNode();
    type.accept(new ClassRemapper(copy, new SimpleRemapper(Opcodes.ASM9, oldNames)));
    return copy;
  }
}
