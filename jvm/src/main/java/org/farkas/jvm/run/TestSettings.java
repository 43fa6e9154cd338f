package org.farkas.jvm.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.base.DebugLog;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/**
 * How a build compiles and runs its tests.
 *
 * @param properties the system properties of its test task
 * @param encoding of its sources; empty if it depends on the machine
 * @param environment the variables that its test task sets
 * @param sourceLevel the Java release of its test sources; 0 if that is not stated
 * @param includes patterns for the test classes that it runs; none for the usual names
 * @param otherOptions the JVM options of its test task that Farkas does not apply
 */
@NullMarked
public record TestSettings(
    Map<String, String> properties,
    String encoding,
    Map<String, String> environment,
    int sourceLevel,
    List<String> includes,
    List<String> excludes,
    List<String> otherOptions) {
  public static final TestSettings DEFAULT = new TestSettings("");

  /** Sources without a build are UTF-8, as they are for javac. */
  public static final TestSettings OF_SOURCES = new TestSettings("UTF-8");

  /** Trials vary the properties of the JVM, and no secret may end up in an assertion. */
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "(?i)(javax?|jdk|sun|com\\.sun|user|file|farkas)\\..*|.*(password|secret|token|credential|key$).*");

  /** Trials vary these, or they would load code before the sandbox is set up. */
  private static final Pattern OF_JVM =
      Pattern.compile("(LD|LC|GLIBC|GCONV|MALLOC|FONTCONFIG)_.*|.*JAVA.*|LANG|TZ|PATH|(BASH_)?ENV");

  /** Trials have these options, or vary them. */
  private static final Pattern APPLIED = Pattern.compile("-(D.*|ea|enableassertions|Xm[sx].*)");

  private static final Pattern OPTION =
      Pattern.compile("(?<!\\S)-D([^\\s=]+)(?:=(?:\"([^\"]*)\"|(\\S*)))?");

  public TestSettings {
    properties = usable(properties);
    environment = usable(environment);
    environment.keySet().removeIf(TestSettings::isOfJvm);
    // A value may be a secret, or a path of this machine.
    otherOptions =
        otherOptions.stream()
            .filter(it -> it.startsWith("-") && !APPLIED.matcher(it).matches())
            .map(it -> it.replaceFirst("(=|(?<!^-XX):).*", ""))
            .distinct()
            .toList();
  }

  private TestSettings(String encoding) {
    this(Map.of(), encoding, Map.of(), 0, List.of(), List.of(), List.of());
  }

  static boolean isOfJvm(String variable) {
    return OF_JVM.matcher(variable).matches();
  }

  private static Map<String, String> usable(Map<String, String> values) {
    Map<String, String> kept = new TreeMap<>(values);
    kept.entrySet()
        .removeIf(
            it ->
                LEFT_OUT.matcher(it.getKey()).matches()
                    || it.getValue().matches("(?s).*[$@]\\{.*"));
    return kept;
  }

  /** The release that a text such as {@code 1.7} or {@code 17} names; 0 for any other text. */
  public static int level(String text) {
    return text.matches("(1\\.)?\\d{1,3}") ? Integer.parseInt(text.replace("1.", "")) : 0;
  }

  public boolean allowsLambdas() {
    return sourceLevel == 0 || sourceLevel >= 8;
  }

  /** The properties that the options of a JVM set. */
  public static Map<String, String> propertiesIn(String options) {
    Map<String, String> found = new TreeMap<>();
    OPTION
        .matcher(options)
        .results()
        .forEach(
            it ->
                found.put(
                    it.group(1), Objects.toString(it.group(2), Objects.toString(it.group(3), ""))));
    return found;
  }

  List<String> options() {
    return properties.entrySet().stream()
        .map(it -> "-D" + it.getKey() + "=" + it.getValue())
        .toList();
  }

  public boolean isUtf8() {
    return encoding.matches("(?i)utf-?8");
  }

  /** Whether JUnit would run all tests of a class on one instance. */
  public boolean sharesTestInstances(ClassPath classPath) {
    Properties all = new Properties();
    for (Path entry : classPath.entries().reversed()) {
      Path file = entry.resolve("junit-platform.properties");
      if (Files.isRegularFile(file)) {
        try (InputStream in = Files.newInputStream(file)) {
          all.load(in);
        } catch (IOException | IllegalArgumentException e) {
          DebugLog.failure("cannot read " + file, e);
        }
      }
    }
    all.putAll(properties);
    return all.getProperty("junit.jupiter.testinstance.lifecycle.default", "")
        .strip()
        .equalsIgnoreCase("per_class");
  }
}
