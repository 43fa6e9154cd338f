package org.farkas.jvm.classes;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/**
 * For one jar or class folder: which classes extend a type, and which have members that give one.
 */
@NullMarked
public final class TypeIndex {
  private final Map<String, SortedSet<String>> subtypes = new HashMap<>();
  private final Map<String, SortedSet<String>> suppliers = new HashMap<>();

  TypeIndex(Stream<byte[]> classes) {
    classes.forEach(this::add);
  }

  private void add(byte[] bytes) {
    ClassNode node = new ClassNode();
    try {
      new ClassReader(bytes).accept(node, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
      return; // an unreadable class cannot be used in tests either
    }
    Stream.concat(Stream.ofNullable(node.superName), node.interfaces.stream())
        .forEach(parent -> put(subtypes, Type.getObjectType(parent), node));
    node.methods.forEach(each -> put(suppliers, Type.getReturnType(each.desc), node));
    node.fields.forEach(each -> put(suppliers, Type.getType(each.desc), node));
  }

  private static void put(Map<String, SortedSet<String>> index, Type type, ClassNode node) {
    index
        .computeIfAbsent(type.getClassName(), _ -> new TreeSet<>())
        .add(node.name.replace('/', '.'));
  }

  /** The direct subtypes. */
  public Set<String> subtypesOf(String name) {
    return subtypes.getOrDefault(name, Collections.emptySortedSet());
  }

  /** The classes with a method or field of exactly this type. */
  public Set<String> suppliersOf(String name) {
    return suppliers.getOrDefault(name, Collections.emptySortedSet());
  }
}
