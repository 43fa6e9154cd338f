package org.farkas.jvm.generate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.trial.Javac;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JtExpertPartsTest {
  private static final Set<Component> ALL = EnumSet.allOf(Component.class);

  @TempDir static Path folder;
  private static ClassPath classPath;
  private static Catalog catalog;

  /** The example of a domain vector in the thesis, and one means of each kind for {@code B}. */
  @BeforeAll
  static void compile() throws IOException {
    String source =
        """
        class A {
          private final java.util.Map<Integer, B> dm1 = new java.util.HashMap<>();
          private double dm2;
          A(B b, int n) {}
          void setDm1(int key, B b) { dm1.put(key, b); }
          void remDm1(int key) { remove(key); }
          private void remove(int key) { dm1.remove(key); }
          void setDm2(double value) { dm2 = value; }
          int mTV() { return mUT(); }
          private int mUT() { return dm2 > 0 ? 1 : 0; }
        }
        class B { static final B ONE = new B(); static B of() { return ONE; } }
        class C { B external() { return null; } }
        class D extends B {}
        """;
    for (Map.Entry<String, byte[]> each :
        Javac.compile(Map.of("A.java", source), List.of(), List.of(), 8).classes().entrySet()) {
      Files.write(folder.resolve(each.getKey() + ".class"), each.getValue());
    }
    classPath = new ClassPath(List.of(folder));
    catalog = new Catalog(new ClassUnit(classPath, "A"));
  }

  @AfterAll
  static void close() {
    classPath.close();
  }

  @Test
  void aDomainVectorHasTheModifiersOfEachFieldAndTheAccessibleCaller() {
    DomainVectors vectors =
        new DomainVectors(catalog, new JtExpertChoices(catalog, ALL, new Random(1)), ALL);
    MethodFacts target =
        catalog.unit().methods().stream()
            .filter(each -> each.name().equals("mUT"))
            .findFirst()
            .orElseThrow();

    assertThat(vectors.modifiers(catalog.top())).hasToString("[[A.setDm1, A.remDm1], [A.setDm2]]");
    assertThat(
            Stream.generate(() -> vectors.candidate(target))
                .limit(100)
                .map(
                    test ->
                        test.steps().stream()
                            .filter(step -> step.operation().owner() == catalog.top())
                            .map(step -> step.operation().name())
                            .collect(Collectors.joining(" ")))
                .distinct())
        .hasSize(6)
        .allMatch(calls -> calls.matches("<init>( setDm1| remDm1)?( setDm2)? mTV"));
  }

  @Test
  void allFiveKindsOfMeansAreFound() {
    assertThat(catalog.meansOf(classPath.require("B")).stream().map(Operation::toString))
        .containsExactlyInAnyOrder("B.<init>", "B.of", "B.ONE", "C.external", "D.<init>");
  }

  @Test
  void costsGrowWithFailuresAndWithUse() {
    JtExpertChoices choices = new JtExpertChoices(catalog, ALL, new Random(1));
    Operation constructor = catalog.meansOf(catalog.top()).getFirst();
    assertThat(choices.cost(constructor)).isEqualTo(60);
    choices.failed(constructor);
    assertThat(choices.cost(constructor)).isEqualTo(260);
    choices.succeeded(constructor);
    assertThat(choices.cost(constructor)).isEqualTo(480);
    choices.lacksArgument(constructor);
    assertThat(choices.cost(constructor)).isEqualTo(1_000_480);
    assertThat(List.of(choices.seedingRate(9), choices.seedingRate(10))).containsExactly(0.05, 0.2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "^[A-Z]{2}\\d{2}-(foo|bar)+$",
        "(?<user>\\w+)@[a-z0-9.]+\\.(?:com|org)",
        "[-+]?\\p{Digit}*\\.[^a-z\\]]?"
      })
  void samplesMatchTheirPattern(String regex) {
    Random random = new Random(1);
    assertThat(RegexSamples.looksLikePattern(regex)).isTrue();
    assertThat(Stream.generate(() -> RegexSamples.of(regex, random)).limit(50))
        .allMatch(each -> each.matches(regex));
  }
}
