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
import java.util.OptionalInt;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnSession;
import org.farkas.jvm.agent.ChildMain;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.TestLibraries;
import org.farkas.jvm.agent.container.Container;
import org.farkas.jvm.agent.container.JvmFolders;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;

/** Starts the child JVMs of one unit, each with empty folders of its own. */
@NullMarked
public final class Launcher {
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:-OmitStackTraceInFastThrow",
          "-XX:MaxJavaStackTraceDepth=" + ChildMain.MAX_STACK_DEPTH,
          "-XX:+SuppressFatalErrorMessage",
          "-XX:+DisableAttachMechanism",
          "-Djava.awt.headless=true");

  static final List<String> OWN_JDK_OPTIONS =
      List.of(
          "-Xlog:disable",
          "-XX:-CreateCoredumpOnCrash",
          "--enable-native-access=ALL-UNNAMED",
          "-Djdk.reflect.useNativeAccessorOnly=true");

  /** Before this release, the default charset comes from the locale. */
  private static final int UTF_8_RELEASE = 18;

  /** Lets a Byte Buddy that is older than Farkas's JDK read the classes of that JDK. */
  private static final String NEWER_CLASS_FILES = "-Dnet.bytebuddy.experimental=true";

  /** Log4j would read its configuration again for each class loader. */
  private static final String ONE_LOG_CONTEXT =
      "-DLog4jContextSelector=org.apache.logging.log4j.core.selector.BasicContextSelector";

  /** The hook would end Log4j with each suite, and the next one would need a new JVM. */
  private static final String NO_LOG_HOOK = "-Dlog4j.shutdownHookEnabled=false";

  private final ClassUnit unit;
  private final Path scratch;
  private final boolean exceptions;
  private final boolean allowUncontained;
  private final TestPlatform platform;
  private WarmTools tools = WarmTools.NONE;
  private boolean avoidsEffects = true;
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

  /** Lets it reuse the JVMs of other classes, and leave its own to them. */
  public void use(WarmTools shared) {
    tools = shared;
  }

  /** Says whether new tests must do without static initialisers that act outside the sandbox. */
  public void avoidEffects(boolean avoid) {
    avoidsEffects = avoid;
  }

  public boolean avoidsEffects() {
    return avoidsEffects;
  }

  /** The same with new JVMs; empty if this one has no others. */
  public Optional<Launcher> cold() {
    Launcher launcher = new Launcher(unit, exceptions, scratch, allowUncontained, platform);
    launcher.avoidEffects(avoidsEffects);
    return Optional.of(launcher).filter(_ -> !tools.equals(WarmTools.NONE));
  }

  /** The same for the candidates of another class on its class path. */
  public Launcher forUnit(ClassUnit other) {
    Launcher launcher = new Launcher(other, false, scratch, allowUncontained, platform);
    launcher.use(tools);
    launcher.avoidEffects(avoidsEffects);
    return launcher;
  }

  private List<String> sharing() {
    return tools.equals(WarmTools.NONE)
        ? List.of()
        : List.of(
            ONE_LOG_CONTEXT,
            "-D"
                + PortableRunner.OWN_JARS
                + "="
                + joined(unit.classPath().jarsLoadedWith(unit.name()).stream()));
  }

  public WarmTools tools() {
    return tools;
  }

  /** Equal for the JVMs that can take each other's place. */
  List<Object> kind(Environment environment, Map<String, byte[]> tests) {
    return List.of(
        environment,
        unit.classPath().entries(),
        platform,
        avoidsEffects,
        libraries(tests),
        sharing(),
        TestLibraries.packagesFor(unit.name()));
  }

  private List<Path> libraries(Map<String, byte[]> tests) {
    return tests.isEmpty()
        ? List.of()
        : EngineFeatures.areUsed(tests, unit.classPath())
            ? ToolJars.engine()
            : ToolJars.of(JUnit.usedIn(text(tests)));
  }

  public TestPlatform platform() {
    return platform;
  }

  /** A JVM that runs candidates. */
  public ChildJvm forCandidates(Environment environment) {
    return forTests(environment, Map.of());
  }

  /** Only then is it worth a slower start to notice an order that depends on enum constants. */
  public boolean usesHashTables() {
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

  /** Whether the tests also run on the project's JDK: it is another one, and installed. */
  public boolean usesProjectJdk(JUnit junit) {
    Jdk jdk = platform.jdk();
    return jdk.isOther()
        && jdk.home().isPresent()
        && jdk.release() >= Math.max(8, unit.release())
        && (jdk.release() >= 17 || junit == JUnit.JUNIT4 || junit.isOn(unit.classPath()));
  }

  /** The release of the project's JDK, if that is another one and the tests cannot run on it. */
  public OptionalInt missingJdk() {
    return platform.jdk().isOther() && !usesProjectJdk(platform.junit())
        ? OptionalInt.of(platform.jdk().release())
        : OptionalInt.empty();
  }

  /** How these JVMs differ from those of the build, as sentences for the user. */
  public List<String> assumptions() {
    List<String> all = new ArrayList<>();
    missingJdk()
        .ifPresent(
            release ->
                all.add(
                    "the tests cannot run on JDK %d here, so Farkas assumes that they take the same branches on it as on JDK %d"
                        .formatted(release, Jdk.own().release())));
    if (!platform.settings().otherOptions().isEmpty()) {
      all.add(
          "Farkas assumes that these JVM options of your tests change no branch: "
              + String.join(" ", platform.settings().otherOptions()));
    }
    return all;
  }

  /** A JVM of the project's JDK for these compiled test classes, if they are to run on it. */
  public Optional<ProjectJvm> onProjectJdk(Map<String, byte[]> tests) {
    JUnit junit = JUnit.usedIn(text(tests));
    if (!usesProjectJdk(junit) || EngineFeatures.areUsed(tests, unit.classPath())) {
      return Optional.empty();
    }
    List<String> options =
        unit.classPath()
            .entryOf(TestLibraries.BYTE_BUDDY_AGENT)
            .filter(jar -> usesMockito(tests) && Files.isRegularFile(jar))
            .map(jar -> List.of("-javaagent:" + jar, NEWER_CLASS_FILES))
            .orElse(List.of());
    return Optional.of(
        new ProjectJvm(
            this,
            platform.jdk().home().orElseThrow(),
            unit.setup(tests, false, 0),
            junit.isOn(unit.classPath()) ? List.of() : ToolJars.of(junit),
            options));
  }

  Path scratch() {
    return scratch;
  }

  /** If uncontained runs are allowed, the protections that the kernel lacks. */
  public Optional<List<String>> missingProtection() {
    return allowUncontained ? Optional.of(missingProtection) : Optional.empty();
  }

  void check(Messages.Ready ready, Supervisor supervisor) {
    missingProtection =
        Stream.concat(
                ready.missingProtection().stream(),
                Stream.of(Container.NOTIFICATIONS).filter(_ -> !supervisor.sees()))
            .distinct()
            .toList();
    if (!missingProtection.isEmpty() && !allowUncontained) {
      throw DiagnosticException.resources(
          "container-missing",
          "this system cannot sandbox the code under test: it lacks "
              + String.join(" and ", missingProtection),
          "use Linux 5.13 or newer with Landlock, outside a container that takes the seccomp"
              + " notifications for itself, or pass --allow-uncontained");
    }
  }

  /** A JVM that has been started. */
  record Started(Process process, Supervisor supervisor) {}

  Started start(Environment environment, Map<String, byte[]> tests) {
    try {
      JvmFolders folders = newFolders(environment);
      List<Path> readable = new ArrayList<>(Jdk.filesOf(Jdk.own().home().orElseThrow()));
      readable.addAll(ToolJars.agent());
      readable.addAll(libraries(tests));
      List<String> options = new ArrayList<>(options(environment, folders));
      options.addAll(OWN_JDK_OPTIONS);
      environment.machine().ifPresent(it -> options.addAll(it.options()));
      if (environment != Environment.WEST) {
        // A finalizer runs at any time, so one JVM of the trial is enough to show its effects.
        options.add("--finalization=disabled");
      }
      if (tests.isEmpty() || environment == Environment.WEST) {
        // Verifying is much of the time to load a class. Another JVM of the trial still does it.
        options.addAll(
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
      }
      if (avoidsEffects && tests.isEmpty()) {
        options.add("-D" + ChildMain.AVOID_EFFECTS_PROPERTY + "=true");
      }
      List<JdkPatch> patches = environment.patches();
      if (!patches.isEmpty()) {
        readable.add(JdkPatch.folder(scratch, patches));
        options.addAll(JdkPatch.options(readable.getLast(), patches));
      }
      if (environment == Environment.REHASHED && platform.jdk().release() < UTF_8_RELEASE) {
        options.add("-Dfile.encoding=US-ASCII");
      }
      if (usesMockito(tests)) {
        readable.add(agentJar());
        options.addAll(List.of("-javaagent:" + readable.getLast(), NEWER_CLASS_FILES));
      }
      Supervisor supervisor =
          new Supervisor(
              folders,
              Stream.concat(readable.stream(), unit.classPath().entries().stream()).toList(),
              /* asksChild= */ true);
      ProcessBuilder builder =
          command(
              options, libraries(tests), ChildMain.class, supervisor.arguments(readable), folders);
      environment
          .machine()
          .ifPresent(it -> it.variables().forEach(builder.environment()::putIfAbsent));
      return new Started(
          supervisor.start(builder.redirectError(ProcessBuilder.Redirect.DISCARD)), supervisor);
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "tool-not-started",
          "cannot start a JVM: " + e.getMessage(),
          "free some memory or disk space and run again");
    }
  }

  /** Their names differ between JVMs, and their depths between environments. */
  JvmFolders newFolders(Environment environment) throws IOException {
    Path parent = Files.createTempDirectory(scratch, "jvm").toRealPath();
    if (environment.machine().isPresent()) {
      parent = Files.createDirectory(parent.resolve(environment.name()));
    }
    return new JvmFolders(
        Files.createTempDirectory(parent, "work").toString(),
        Files.createTempDirectory(parent, "home").toString(),
        Files.createTempDirectory(parent, "tmp").toString());
  }

  /** Those that every JDK since Java 8 takes. */
  List<String> options(Environment environment, JvmFolders folders) {
    return Stream.of(
            platform.settings().options(),
            OPTIONS,
            environment.options(),
            sharing(),
            List.of(
                NO_LOG_HOOK,
                "-Djava.io.tmpdir=" + folders.temporary(),
                "-Duser.home=" + folders.home()))
        .flatMap(List::stream)
        .toList();
  }

  /** The command for a main class of the agent on Farkas's JDK. */
  ProcessBuilder command(
      List<String> options,
      List<Path> libraries,
      Class<?> main,
      List<String> arguments,
      JvmFolders folders)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.add("-cp");
    command.add(joined(Stream.concat(ToolJars.agent().stream(), libraries.stream())));
    command.add(main.getName());
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(OwnSession.of(command)).directory(new File(folders.working()));
    builder.environment().clear(); // no secret of the user's may end up in an assertion
    builder.environment().putAll(platform.settings().environment());
    builder.environment().put("LC_ALL", "C.UTF-8");
    return builder;
  }

  static String joined(Stream<Path> paths) {
    return paths.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private boolean usesMockito(Map<String, byte[]> tests) {
    return !tests.isEmpty() && unit.classPath().hasMockito();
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
