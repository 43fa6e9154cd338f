package org.farkas.jvm.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.MutantSwitchAccess;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.trial.Javac;
import org.farkas.model.Mutant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassMutantsTest {
  private static final int[] INPUTS = {
    Integer.MIN_VALUE, -7, -1, 0, 1, 2, 3, 33, Integer.MAX_VALUE
  };

  @TempDir Path folder;

  private ClassMutants mutantsOf(String source) throws IOException {
    Path classes = Files.createTempDirectory(folder, "classes");
    for (Map.Entry<String, byte[]> each : compiled(source).entrySet()) {
      Files.write(classes.resolve(each.getKey() + ".class"), each.getValue());
    }
    return new ClassMutants(
        new ClassUnit(new ClassPath(List.of(classes)), "Unit"), Path.of("Unit.java"));
  }

  private static Map<String, byte[]> compiled(String source) {
    Javac.Output output = Javac.compile(Map.of("Unit.java", source), List.of(), List.of(), 21);
    assertThat(output.problems()).isEmpty();
    return output.classes();
  }

  private List<String> described(String source) throws IOException {
    return mutantsOf(source).all().stream().map(each -> each.text() + " " + each.change()).toList();
  }

  @Test
  void eachKindOfMistakeHasAMutant() throws IOException {
    assertThat(
            described(
                """
                class Unit {
                  int total;
                  void emit(int from, int to) {}
                  int book(int a, int b) {
                    if (a < b) emit(a, b);
                    total = a & 7;
                    return -a * b;
                  }
                }
                """))
        .containsExactly(
            "a < b replaced by a <= b",
            "a < b replaced by true",
            "a < b replaced by false",
            "emit(a, b) replaced by emit(b, a)",
            "emit(a, b) deleted",
            "7 replaced by 8",
            "a & 7 replaced by a | 7",
            "total = a & 7 deleted",
            "-a replaced by a",
            "-a * b replaced by -a / b",
            "return -a * b replaced by return 0");
  }

  @Test
  void whatFlowsToACollaboratorIsDropped() throws IOException {
    assertThat(
            described(
                """
                class Unit {
                  interface Store { void put(String name, long id, int version); }
                  void save(Store store, String name, long id) { store.put(name, id, 1); }
                }
                """))
        .contains("name replaced by \"\"", "id replaced by 0L")
        .containsOnlyOnce("1 replaced by 0");
  }

  @Test
  void generatedCodeLoggingAndAssertionsHaveNone() throws IOException {
    assertThat(
            described(
                """
                class Unit {
                  record Point(int x, int y) {}
                  enum Colour { RED, GREEN }
                  class Inner {}
                  void walk(int[] numbers, java.util.List<String> words, String word) {
                    for (int each : numbers) {}
                    for (String each : words) {}
                    switch (word) { case "a": case "b": default: }
                    String[] both = {word, word};
                    assert numbers.length > 1;
                    java.util.logging.Logger.getGlobal().info(word + (numbers.length + 1));
                  }
                }
                """))
        .isEmpty();
  }

  /** The compiler is the oracle: a mutant must do what its text does in the source. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (a < b) return \"x\"; return a >= 3 ? \"y\" : \"z\";",
        "long c = a; long d = b; return c > d ? c >>> b : c <= 2L ? c << b : c % d;",
        "float c = a; float d = b; c = c / d; return c >= d ? c : c < 3.0f ? d * c : -d;",
        "double c = a; double d = b; c = d / c; return c > d ? c - d : c <= d ? c + d : d;",
        "return new int[] {a >>> b, a >> b, a << b, a ^ b, a | b, a / b};",
        "StringBuilder s = new StringBuilder(\"abcd\"); s.append(a); s.setLength(3); s.replace(a,"
            + " b, \"x\"); return s.toString();",
        "long[] all = new long[3]; long c = a; try { all[b] = c; } finally { a++; } all[2] = a;"
            + " return all;",
        "Object o = a == b ? null : \"x\"; return o != null ? \"some\" : o == \"y\" ? \"y\" :"
            + " \"none\";"
      })
  void theSwitchedBuildBehavesLikeTheChangedSource(String body) throws Exception {
    String template = "public class Unit { public static Object run(int a, int b) { %s } }";
    ClassMutants mutants = mutantsOf(template.formatted(body));
    Messages.Setup setup = mutants.setup(Map.of());
    Method switched = load(setup.classes());
    MutantSwitchAccess.activate(setup, Messages.Mutated.ORIGINAL);
    assertThat(results(switched)).isEqualTo(results(load(compiled(template.formatted(body)))));
    int compared = 0;
    for (Mutant each : mutants.all()) {
      int at = body.indexOf(each.text());
      if (at >= 0 && at == body.lastIndexOf(each.text()) && !each.text().startsWith("return")) {
        String changed = template.formatted(body.replace(each.text(), each.replacement()));
        Javac.Output output = Javac.compile(Map.of("Unit.java", changed), List.of(), List.of(), 21);
        if (output.problems().isEmpty()) {
          MutantSwitchAccess.activate(setup, each.id());
          assertThat(results(switched)).as(changed).isEqualTo(results(load(output.classes())));
          compared++;
        }
      }
    }
    assertThat(compared).isGreaterThan(3);
  }

  private static Method load(Map<String, byte[]> classes) throws ReflectiveOperationException {
    return new ClassLoader(ClassMutantsTest.class.getClassLoader()) {
      @Override
      protected Class<?> findClass(String name) {
        return defineClass(name, classes.get(name), 0, classes.get(name).length);
      }
    }.loadClass("Unit").getMethod("run", int.class, int.class);
  }

  private static List<String> results(Method run) throws IllegalAccessException {
    List<String> results = new ArrayList<>();
    for (int a : INPUTS) {
      for (int b : INPUTS) {
        try {
          results.add(Arrays.deepToString(new Object[] {run.invoke(null, a, b)}));
        } catch (InvocationTargetException e) {
          results.add(e.getCause().getClass().getName());
        }
      }
    }
    return results;
  }
}
