package org.farkas.jvm.sequence;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Reads from javac's {@code ct.sym} what an older release of the JDK offers. */
@NullMarked
final class JdkSignatures {
  private static @Nullable ZipFile symbols;
  private static List<String> folders = List.of();

  private JdkSignatures() {}

  /**
   * Names of fields, names with descriptors of methods, and the empty string if the class exists.
   */
  static synchronized Set<String> members(Class<?> type, int release) {
    try {
      ZipFile zip = open();
      String letter = Integer.toString(release, Character.MAX_RADIX).toUpperCase(Locale.ROOT);
      for (String folder : folders) {
        ZipEntry entry =
            zip.getEntry(
                folder
                    + "/"
                    + type.getModule().getName()
                    + "/"
                    + type.getName().replace('.', '/')
                    + ".sig");
        if (entry != null && folder.contains(letter)) {
          try (InputStream in = zip.getInputStream(entry)) {
            return members(new ClassReader(in));
          }
        }
      }
      return Set.of();
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "jdk-missing",
          "Java subjects need a full JDK: " + e.getMessage(),
          "set JAVA_HOME to one");
    }
  }

  /** The names of the public classes in the package of a JDK type that extend or implement it. */
  static List<String> subtypesInPackage(Class<?> type) {
    String prefix = type.getPackageName() + ".";
    Path folder =
        FileSystems.getFileSystem(URI.create("jrt:/"))
            .getPath("/modules", type.getModule().getName(), prefix.replace('.', '/'));
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(it -> String.valueOf(it.getFileName()))
          .filter(it -> it.matches("\\w+\\.class"))
          .flatMap(
              it ->
                  Stream.ofNullable(
                      Class.forName(type.getModule(), prefix + it.replace(".class", ""))))
          .filter(
              it -> it != type && type.isAssignableFrom(it) && Modifier.isPublic(it.getModifiers()))
          .map(Class::getName)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ZipFile open() throws IOException {
    if (symbols == null) {
      symbols = new ZipFile(Path.of(System.getProperty("java.home"), "lib", "ct.sym").toFile());
      folders =
          symbols.stream()
              .map(each -> each.getName().substring(0, Math.max(0, each.getName().indexOf('/'))))
              .distinct()
              .toList();
    }
    return symbols;
  }

  private static Set<String> members(ClassReader reader) {
    ClassNode node = new ClassNode();
    reader.accept(node, ClassReader.SKIP_CODE);
    Set<String> members = new HashSet<>(Set.of(""));
    node.fields.stream()
        .filter(each -> (each.access & Opcodes.ACC_DEPRECATED) == 0)
        .forEach(each -> members.add(each.name));
    node.methods.stream()
        .filter(each -> (each.access & Opcodes.ACC_DEPRECATED) == 0)
        .forEach(each -> members.add(each.name + each.desc));
    return members;
  }
}
