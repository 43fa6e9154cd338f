package org.farkas.jvm.run;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds out whether compiled tests use more of Jupiter than {@link PortableRunner} can follow. */
@NullMarked
final class EngineFeatures {
  private static final Pattern OTHERS =
      Pattern.compile(
          "org/junit/jupiter/(params/(?!ParameterizedTest;|provider/CsvSource;)|api/(Nested|RepeatedTest|Test(Factory|Info|Reporter)|condition|extension)\\b)");

  private EngineFeatures() {}

  static boolean areUsed(Map<String, byte[]> classes, ClassPath path) {
    return classes.values().stream()
        .anyMatch(
            bytes -> {
              String text = new String(bytes, StandardCharsets.ISO_8859_1);
              return OTHERS.matcher(text).find()
                  || (text.contains("api/io/TempDir")
                      && text.contains("RuntimeVisibleParameterAnnotations"))
                  || (text.contains("org/junit/jupiter/params")
                      && (path.entryOf(JUnit.CSV_SOURCE).isEmpty() || !hasPlainRows(bytes)));
            });
  }

  private static boolean hasPlainRows(byte[] bytes) {
    ClassNode node = new ClassNode();
    new ClassReader(bytes).accept(node, ClassReader.SKIP_CODE);
    return node.methods.stream()
        .allMatch(
            method ->
                Stream.ofNullable(method.visibleAnnotations)
                    .flatMap(List::stream)
                    .filter(it -> it.desc.endsWith("/CsvSource;"))
                    .allMatch(
                        it ->
                            it.values != null
                                && it.values.size() == 2
                                && it.values.getLast() instanceof List<?> rows
                                && rows.stream()
                                    .map(String::valueOf)
                                    .allMatch(row(method).asMatchPredicate())));
  }

  private static Pattern row(MethodNode test) {
    return Pattern.compile(
        Stream.of(Type.getArgumentTypes(test.desc))
            .map(
                it ->
                    switch (it.getClassName()) {
                      case "int", "long" -> "(0|-?[1-9]\\d*)";
                      case "boolean" -> "(true|false)";
                      case "java.lang.String" -> PortableRunner.CELL;
                      default -> "(?!)";
                    })
            .collect(Collectors.joining(", ")));
  }
}
