package org.farkas.app.jvm;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/** Looks up the class that the user has named. */
@NullMarked
final class ClassNames {
  private ClassNames() {}

  /** A nested class is tested with the class around it. */
  static Optional<String> topLevel(String name, ClassPath classPath) {
    String found = null;
    for (String each = name;
        !each.isEmpty();
        each =
            each.substring(
                0, Math.max(0, Math.max(each.lastIndexOf('.'), each.lastIndexOf('$'))))) {
      if (classPath.entryOf(each).isPresent()
          && classPath
              .entryOf(each + name.substring(each.length()).replace('.', '$'))
              .isPresent()) {
        found = each;
      }
    }
    return Optional.ofNullable(found);
  }

  static DiagnosticException notFound(String name, List<ClassPath> classPaths) {
    String simple = name.substring(name.lastIndexOf('.') + 1);
    List<String> all =
        classPaths.stream()
            .flatMap(
                path -> path.entries().stream().flatMap(entry -> path.classesIn(entry).stream()))
            .toList();
    Optional<String> near =
        all.stream()
            .filter(
                each ->
                    ("." + each)
                        .toLowerCase(Locale.ROOT)
                        .endsWith("." + simple.toLowerCase(Locale.ROOT)))
            .findFirst();
    return DiagnosticException.user(
        "class-not-found",
        "there is no class %s on the class path".formatted(name),
        near.map(each -> "did you mean " + each + "?")
            .orElse("give its full name, and its jar or class folder with --class-path"));
  }
}
