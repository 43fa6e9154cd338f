package org.farkas.jvm.seeds;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * What one test class does.
 *
 * @param tests for each test, its calls after those of the set-up
 * @param literals strings and boxed primitives
 * @param owners the classes that it calls
 * @param results the classes that those calls give
 */
@NullMarked
public record TestCode(
    List<List<Datum.Call>> tests, Set<Object> literals, Set<String> owners, Set<String> results) {
  private static final Pattern SET_UP = Pattern.compile(".*/Before\\w*;");
  private static final Pattern SOURCE = Pattern.compile(".*/(Value|Csv)Source;");

  /** Reads the classes with these binary names. */
  public static List<TestCode> of(ClassPath classPath, Collection<String> classNames) {
    TestClasses classes = new TestClasses(classPath, classNames);
    return classes
        .all()
        .map(each -> of(classes, each))
        .filter(each -> !each.tests.isEmpty())
        .toList();
  }

  private static TestCode of(TestClasses classes, ClassNode type) {
    TestCode code =
        new TestCode(new ArrayList<>(), new LinkedHashSet<>(), new HashSet<>(), new HashSet<>());
    for (MethodNode method : type.methods) {
      if (isEntry(method)) {
        TestInterpreter interpreter = new TestInterpreter(classes);
        Cell test = new Cell(1, Datum.unknown());
        test.testClass = type.name;
        if ((method.access & Opcodes.ACC_STATIC) == 0) {
          setUp(classes, type).forEach(each -> interpreter.run(each, List.of(test)));
        }
        interpreter.run(method, List.of(test));
        code.tests.add(interpreter.calls);
        interpreter.calls.forEach(each -> code.owners.add(each.owner()));
        interpreter.calls.forEach(each -> code.results.add(each.result()));
        code.literals.addAll(interpreter.literals);
        annotations(method, SOURCE).flatMap(TestCode::values).forEach(code.literals::add);
      }
    }
    return code;
  }

  /** A test, or a method that may provide arguments or fixtures. */
  private static boolean isEntry(MethodNode method) {
    return (method.access & Opcodes.ACC_SYNTHETIC) == 0
        && !method.name.startsWith("<")
        && (method.visibleAnnotations != null || method.desc.startsWith("()"))
        && annotations(method, SET_UP).findAny().isEmpty();
  }

  private static Stream<MethodNode> setUp(TestClasses classes, ClassNode type) {
    return Stream.concat(
        type.methods.stream().filter(each -> each.name.equals("<init>")).limit(1),
        classes.hierarchy(type.name).reversed().stream()
            .flatMap(each -> each.methods.stream())
            .filter(
                each ->
                    each.name.equals("setUp") || annotations(each, SET_UP).findAny().isPresent())
            .sorted(Comparator.comparing(each -> (each.access & Opcodes.ACC_STATIC) == 0)));
  }

  private static Stream<AnnotationNode> annotations(MethodNode method, Pattern type) {
    return Stream.ofNullable(method.visibleAnnotations)
        .flatMap(List::stream)
        .filter(each -> type.matcher(each.desc).matches());
  }

  /** The arguments of a parameterised test; the fields of CSV rows also as numbers. */
  private static Stream<Object> values(AnnotationNode source) {
    return Stream.ofNullable(source.values)
        .flatMap(List::stream)
        .<Object>flatMap(each -> each instanceof List<?> list ? list.stream() : Stream.empty())
        .flatMap(
            each ->
                each instanceof String row && source.desc.contains("Csv")
                    ? Stream.of(row.split(",", -1)).map(String::strip).flatMap(TestCode::field)
                    : Stream.of(each))
        .filter(
            each -> each instanceof String || each instanceof Number || each instanceof Character);
  }

  private static Stream<Object> field(String text) {
    return text.matches("-?\\d{1,18}")
        ? Stream.of(text, Long.valueOf(text))
        : text.matches("-?\\d+\\.\\d+")
            ? Stream.of(text, Double.valueOf(text))
            : Stream.of(text.replaceAll("^'|'$", ""));
  }
}
