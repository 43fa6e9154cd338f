package org.farkas.app.jvm.builds;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.run.TestSettings;
import org.jspecify.annotations.NullMarked;

/** Reads how Maven compiles and runs the tests of a module. */
@NullMarked
final class MavenSettings {
  private static final String SUREFIRE = "maven-surefire-plugin";

  private MavenSettings() {}

  static TestSettings of(Pom pom) {
    List<Pom> compiler = configurations(pom, "maven-compiler-plugin").toList();
    return of(
        pom.text("properties/argLine"),
        configurations(pom, SUREFIRE).toList(),
        texts(compiler, "encoding")
            .findFirst()
            .orElse(pom.text("properties/project.build.sourceEncoding")),
        Stream.of("testRelease", "testSource", "release", "source")
            .flatMap(
                name ->
                    Stream.concat(
                        texts(compiler.reversed(), name),
                        Stream.of(pom.text("properties/maven.compiler." + name))))
            .map(TestSettings::level)
            .filter(it -> it > 0)
            .findFirst()
            .orElse(0));
  }

  private static TestSettings of(
      String argLine, List<Pom> surefire, String encoding, int sourceLevel) {
    return new TestSettings(
        properties(argLine, surefire),
        encoding,
        children(surefire, "environmentVariables")
            .collect(Collectors.toMap(Pom::name, Pom::text, (_, later) -> later)),
        sourceLevel,
        patterns(surefire, "includes"),
        patterns(surefire, "excludes"),
        options(argLine, surefire));
  }

  private static List<String> options(String argLine, List<Pom> surefire) {
    return Stream.of(
            Stream.of(argLine),
            texts(surefire, "argLine"),
            texts(surefire, "enableAssertions").filter("false"::equals).map(_ -> "-da"))
        .flatMap(it -> it)
        .flatMap(it -> Stream.of(it.split("\\s+", -1)))
        .toList();
  }

  static boolean usesModulePath(Pom pom) {
    return configurations(pom, SUREFIRE).noneMatch(it -> it.text("useModulePath").equals("false"));
  }

  private static List<String> patterns(List<Pom> surefire, String name) {
    return children(surefire, name)
        .flatMap(it -> Stream.of(it.text().split("\\s*,\\s*", -1)))
        .distinct()
        .toList();
  }

  private static Stream<Pom> children(List<Pom> all, String name) {
    return all.stream().flatMap(it -> it.all(name)).flatMap(it -> it.children().stream());
  }

  private static Stream<String> texts(List<Pom> all, String name) {
    return all.stream().flatMap(it -> it.all(name)).map(Pom::text);
  }

  private static Map<String, String> properties(String argLine, List<Pom> configurations) {
    Map<String, String> properties = TestSettings.propertiesIn(argLine);
    for (Pom each : configurations) {
      properties.putAll(TestSettings.propertiesIn(each.text("argLine")));
      properties.putAll(
          TestSettings.propertiesIn(
              each.text("properties/configurationParameters")
                  .replaceAll("(?m)^\\s*(\\S+?)\\s*=\\s*", "-D$1=")));
      each.all("systemProperties/property")
          .forEach(it -> properties.put(it.text("name"), it.text("value")));
      each.all("systemPropertyVariables")
          .flatMap(it -> it.children().stream())
          .forEach(it -> properties.put(it.name(), it.text()));
    }
    return properties;
  }

  private static Stream<Pom> configurations(Pom pom, String plugin) {
    return pom.all("build/plugins/plugin")
        .filter(it -> it.text("artifactId").equals(plugin))
        .flatMap(
            it ->
                Stream.concat(
                    Stream.of(it),
                    it.all("executions/execution")
                        .filter(run -> run.text("id").startsWith("default-test"))))
        .flatMap(it -> it.all("configuration"));
  }
}
