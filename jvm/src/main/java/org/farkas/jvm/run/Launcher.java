package org.farkas.jvm.run;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.farkas.base.ChildProcess;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnSession;
import org.farkas.jvm.agent.ChildMain;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.TestLibraries;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;

/** Starts the child JVMs of one unit, each in an empty folder of its own. */
@NullMarked
public final class Launcher {
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-Xlog:disable",
          "-XX:-OmitStackTraceInFastThrow",
          "-XX:MaxJavaStackTraceDepth=128",
          "-XX:+SuppressFatalErrorMessage",
          "-XX:-CreateCoredumpOnCrash",
          "-XX:+DisableAttachMechanism",
          "--finalization=disabled",
          "--enable-native-access=ALL-UNNAMED",
          "-Djdk.reflect.useNativeAccessorOnly=true",
          "-Djava.awt.headless=true");

  /** Lets a Byte Buddy that is older than Farkas's JDK read the classes of that JDK. */
  private static final String NEWER_CLASS_FILES = "-Dnet.bytebuddy.experimental=true";

  private final ClassUnit unit;
  private final Path scratch;
  private final boolean exceptions;
  private final boolean allowUncontained;
  private final TestPlatform platform;
  private volatile List<String> missingProtection = List.of();

  /** For code without a build of its own. */
  public Launcher(ClassUnit unit, boolean exceptions, Path scratch, boolean allowUncontained) {
    this(unit, exceptions, scratch, allowUncontained, TestPlatform.of(unit.classPath()));
  }

  /** With {@code exceptions}, the JVMs also report the operations that fail. */
  public Launcher(
      ClassUnit unit,
      boolean exceptions,
      Path scratch,
      boolean allowUncontained,
      TestPlatform platform) {
    this.platform = platform;
    this.exceptions = exceptions;
    this.unit = unit;
    this.scratch = scratch;
    this.allowUncontained = allowUncontained;
  }

  public TestPlatform platform() {
    return platform;
  }

  /** A JVM that runs candidates. It dies with the thread that uses it. */
  public ChildJvm forCandidates(Environment environment) {
    return forTests(
        environment == Environment.EAST && usesHashTables() ? Environment.HASHED : environment,
        Map.of());
  }

  /** Only then is it worth a slower start to notice an order that depends on enum constants. */
  private boolean usesHashTables() {
    return unit.methods().stream()
        .flatMap(each -> each.calls().stream())
        .anyMatch(
            each ->
                each.owner()
                    .matches("java\\.util\\.(\\w*(Map|Set)|.*HashMap|stream\\.Collectors)"));
  }

  /** A JVM that runs these compiled test classes. */
  public ChildJvm forTests(Environment environment, Map<String, byte[]> tests) {
    return new ChildJvm(
        this, environment, unit.setup(tests, exceptions, environment.clockShiftMillis()));
  }

  /** If uncontained runs are allowed, the protections that the kernel lacks. */
  public Optional<List<String>> missingProtection() {
    return allowUncontained ? Optional.of(missingProtection) : Optional.empty();
  }

  void check(Messages.Ready ready) {
    missingProtection = ready.missingProtection();
    if (!missingProtection.isEmpty() && !allowUncontained) {
      throw DiagnosticException.resources(
          "container-missing",
          "this system cannot sandbox the code under test: it lacks "
              + String.join(" and ", missingProtection),
          "use Linux 5.13 or newer with Landlock, or pass --allow-uncontained");
    }
  }

  Process start(Environment environment, Map<String, byte[]> tests) {
    try {
      Path folder = Files.createTempDirectory(scratch, "jvm");
      List<String> command =
          new ArrayList<>(
              List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
      command.addAll(OPTIONS);
      command.addAll(environment.options());
      if (environment == Environment.HASHED || environment == Environment.REHASHED) {
        command.add(
            HashPatch.option(
                Files.createTempDirectory(scratch, "patch"), environment == Environment.REHASHED));
      }
      List<Path> classPath = new ArrayList<>(ToolJars.agent());
      if (!tests.isEmpty()) {
        classPath.addAll(ToolJars.of(JUnit.usedIn(text(tests))));
      }
      if (usesMockito(tests)) {
        command.add("-javaagent:" + agentJar());
        command.add(NEWER_CLASS_FILES);
      }
      command.addAll(
          List.of(
              "-Djava.io.tmpdir=" + folder,
              "-Duser.home=" + folder,
              "-cp",
              classPath.stream()
                  .map(Path::toString)
                  .collect(Collectors.joining(File.pathSeparator)),
              ChildMain.class.getName()));
      ProcessBuilder builder =
          new ProcessBuilder(OwnSession.of(command))
              .directory(folder.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      builder.environment().clear(); // no secret of the user's may end up in an assertion
      builder.environment().put("LC_ALL", "C.UTF-8");
      return ChildProcess.start(builder);
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "tool-not-started",
          "cannot start a JVM: " + e.getMessage(),
          "free some memory or disk space and run again");
    }
  }

  static boolean usesMockito(Map<String, byte[]> tests) {
    return text(tests).contains("org/mockito/");
  }

  private static String text(Map<String, byte[]> classes) {
    return classes.values().stream()
        .map(each -> new String(each, StandardCharsets.ISO_8859_1))
        .collect(Collectors.joining());
  }

  /** A jar with only a manifest; its class is on the class path. */
  private Path agentJar() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.putValue("Manifest-Version", "1.0");
    attributes.putValue("Premain-Class", TestLibraries.class.getName());
    attributes.putValue("Can-Redefine-Classes", "true");
    attributes.putValue("Can-Retransform-Classes", "true");
    Path jar = Files.createTempFile(scratch, "agent", ".jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }
}
