package org.farkas.app.jvm;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.base.ContentHash;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Hashes all that a class's result depends on, so that an unchanged class is not searched again.
 */
@NullMarked
final class ClassFingerprint {
  private final Map<List<Object>, Code> classes = new ConcurrentHashMap<>();

  /** A class without its debug information, and the classes that it names. */
  private record Code(String hash, SortedSet<String> uses) {}

  /**
   * The code that it reaches in class folders and in its own jar, and the names and sizes of the
   * jars.
   */
  String of(JavaCode.Entry entry, String settings) {
    ClassPath classPath = entry.classPath();
    ContentHash hash = new ContentHash().add(settings);
    classPath.entries().stream()
        .filter(Files::isRegularFile)
        .forEach(jar -> hash.add(jar.getFileName() + " " + jar.toFile().length()));
    List<String> reached = new ArrayList<>(List.of(entry.name()));
    Set<String> seen = new HashSet<>(reached);
    for (int i = 0; i < reached.size(); i++) {
      String name = reached.get(i);
      if (classPath
          .entryOf(name)
          .filter(each -> Files.isDirectory(each) || each.equals(classPath.entries().getFirst()))
          .isPresent()) {
        Code code = classes.computeIfAbsent(List.of(classPath, name), _ -> read(classPath, name));
        hash.add(code.hash());
        code.uses().stream().filter(seen::add).forEach(reached::add);
      }
    }
    return hash.toString();
  }

  private static Code read(ClassPath classPath, String name) {
    SortedSet<String> uses = new TreeSet<>();
    ClassWriter writer = new ClassWriter(0);
    Remapper collector =
        new Remapper(Opcodes.ASM9) {
          @Override
          public String map(String internalName) {
            uses.add(internalName.replace('/', '.'));
            return internalName;
          }
        };
    new ClassReader(classPath.bytes(name).orElseThrow())
        .accept(new ClassRemapper(writer, collector), ClassReader.SKIP_DEBUG);
    return new Code(ContentHash.ofBytes(writer.toByteArray()), uses);
  }
}
