package org.farkas.jvm.agent;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.jvm.agent.ambient.AmbientReads;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.agent.fakes.CallSites;
import org.farkas.jvm.agent.fakes.InlineMocks;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Loads the subject with guards. Of Farkas's own class path it sees only the hooks, and the {@link
 * TestLibraries} if it runs compiled tests.
 */
@NullMarked
final class SubjectLoader extends URLClassLoader {
  private static final String HOOKS = "org.farkas.jvm.agent.";

  private static final AtomicInteger LOADED = new AtomicInteger();

  /** By name, the classes of the current setup with guards. */
  private static final Map<String, byte[]> GIVEN = new ConcurrentHashMap<>();

  /** The same for the class path, which stays the same in a JVM. */
  private static final Map<String, byte[]> GUARDED = new ConcurrentHashMap<>();

  private static final Set<String> OWN_NAMES = ConcurrentHashMap.newKeySet();
  private static final Map<String, Optional<URL>> FILES = new ConcurrentHashMap<>();
  private static final @Nullable String OWN_JARS = System.getProperty(PortableRunner.OWN_JARS);

  /** The libraries that the next setup may use too, because they start slowly. */
  private static volatile @Nullable SubjectLoader warm;

  private static @Nullable URLClassLoader jars;
  private static ClassLoader parent = getPlatformClassLoader();

  private final Messages.Setup setup;
  private final ProtectionDomain domain;

  /** Candidates imitate mocks by subclasses; compiled tests use Mockito itself. */
  private final boolean opensFinals;

  private final Set<String> ownClasses = ConcurrentHashMap.newKeySet();

  /** Null if this one loads the libraries itself. */
  private final @Nullable SubjectLoader libraries;

  /** Null unless this one loads only libraries, for that one and for later ones. */
  private @Nullable SubjectLoader project;

  SubjectLoader(Messages.Setup setup) throws MalformedURLException {
    this(setup, null);
  }

  private SubjectLoader(Messages.Setup setup, @Nullable SubjectLoader libraries)
      throws MalformedURLException {
    super(Objects.requireNonNull(jars).getURLs(), parent);
    this.setup = setup;
    this.libraries = libraries;
    this.domain = new ProtectionDomain(new CodeSource(getURLs()[0], (CodeSigner[]) null), null);
    this.opensFinals =
        setup.tests().isEmpty()
            && (libraries == null ? InlineMocks.areUsed(this) : libraries.opensFinals);
    setDefaultAssertionStatus(true);
  }

  /** The loader for the next class under test. */
  static SubjectLoader next(Messages.Setup setup) throws MalformedURLException {
    if (OWN_JARS == null) {
      return new SubjectLoader(setup);
    }
    SubjectLoader known = warm;
    SubjectLoader libraries = known == null ? new SubjectLoader(setup) : known;
    warm = libraries;
    libraries.project = new SubjectLoader(setup, libraries);
    return libraries.project;
  }

  /** Whether a file is a resource in a folder of the class path, as it is in the user's build. */
  static boolean isResource(String file) {
    return !file.contains("..")
        && Stream.of(Objects.requireNonNull(jars).getURLs())
            .anyMatch(it -> file.startsWith(it.getPath()))
        && new File(file).isFile();
  }

  /** Code opens its own jar or folder to read the manifest. */
  static boolean isClassPathEntry(String file) {
    return Stream.of(Objects.requireNonNull(jars).getURLs())
        .anyMatch(it -> it.getPath().equals(file));
  }

  /** Whether a resource is one of the project's tests, in the folders of Maven or Gradle. */
  static boolean isTestResource(String name) {
    URL file = Objects.requireNonNull(jars).findResource(name);
    return file != null
        && file.getProtocol().equals("file")
        && Stream.of("/test-classes/", "/resources/test/")
            .anyMatch(it -> file.getPath().endsWith(it + name));
  }

  /** Gives the next setup new libraries. */
  static void discardLibraries() {
    warm = null;
  }

  /** Whether a class comes from a jar that several setups share. */
  static boolean isShared(String name) {
    URL file = fileOf(name);
    return file != null
        && OWN_JARS != null
        && !jarOf(file).isEmpty()
        && !OWN_JARS.contains(URI.create(jarOf(file)).getPath());
  }

  /** A loader that loads the project's classes again, and shares the libraries with this one. */
  SubjectLoader withFreshProject() throws MalformedURLException {
    return new SubjectLoader(setup, this);
  }

  /** Called once, before the first compiled test runs. */
  static void loadTestLibraries(Messages.Setup setup) throws MalformedURLException {
    TestLibraries libraries = new TestLibraries(urls(setup.classPath()), setup.topClass());
    libraries.startByteBuddyAgent();
    parent = libraries;
  }

  private static URL[] urls(List<String> entries) throws MalformedURLException {
    URL[] urls = new URL[entries.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = new File(entries.get(i)).toURI().toURL();
    }
    return urls;
  }

  /** The number of classes loaded so far; while it grows, a slow run is not stuck. */
  static int loaded() {
    return LOADED.get();
  }

  static void forget() {
    GIVEN.clear();
  }

  static void countLoadedClass() {
    LOADED.incrementAndGet();
  }

  /** Without those of the test libraries' loader, which has the same class path. */
  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> all = Collections.list(getPlatformClassLoader().getResources(name));
    all.addAll(Collections.list(findResources(name)));
    return Collections.enumeration(all);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (name.startsWith(HOOKS)) {
      return SubjectLoader.class.getClassLoader().loadClass(name);
    }
    if (project != null && !isShared(name)) {
      Class<?> type = project.loadClass(name);
      discardLibraries(); // the JVM remembers this answer
      return type;
    }
    byte[] given = setup.classes().getOrDefault(name, setup.tests().get(name));
    if (given != null) {
      return guarded(name, () -> given, true, GIVEN);
    }
    URL file = fileOf(name);
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    String jar = jarOf(file);
    URL top = fileOf(setup.topClass());
    boolean own = jar.isEmpty() || (top != null && jar.equals(jarOf(top)));
    return own || libraries == null || (libraries.project != null && !isShared(name))
        ? guarded(name, () -> read(file), own, GUARDED)
        : libraries.loadClass(name);
  }

  private Class<?> guarded(
      String name, Supplier<byte[]> bytes, boolean own, Map<String, byte[]> known) {
    if (own) {
      ownClasses.add(name);
      OWN_NAMES.add(name);
    }
    boolean decisions = own && AmbientReads.isActive() && !setup.tests().containsKey(name);
    return define(
        name,
        known.computeIfAbsent(
            name + " " + own,
            _ ->
                GuardInstrumenter.instrument(
                    opensFinals
                        ? InlineMocks.opened(own ? CallSites.prepared(bytes.get()) : bytes.get())
                        : bytes.get(),
                    own,
                    decisions)));
  }

  /** Whether a class is the project's: from a class folder, or the jar of the class under test. */
  static boolean isOwn(Class<?> type) {
    return type.getClassLoader() instanceof SubjectLoader loader
        && loader.ownClasses.contains(type.getName());
  }

  /** The same for a class that any loader has defined under this name. */
  static boolean isOwn(String className) {
    return OWN_NAMES.contains(className);
  }

  private static @Nullable URL fileOf(String name) {
    return FILES
        .computeIfAbsent(
            name,
            _ ->
                Optional.ofNullable(
                    Objects.requireNonNull(jars).findResource(name.replace('.', '/') + ".class")))
        .orElse(null);
  }

  /** Opening all jars again for each loader would take longer than loading its classes. */
  @Override
  public @Nullable URL findResource(String name) {
    return Objects.requireNonNull(jars).findResource(name);
  }

  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    return Objects.requireNonNull(jars).findResources(name);
  }

  /** Called once, before the first loader is made. */
  static void open(Messages.Setup setup) throws MalformedURLException {
    jars = new URLClassLoader(urls(setup.classPath()), null);
  }

  /** Empty for a file in a folder. */
  private static String jarOf(URL file) {
    return file.getProtocol().equals("jar") ? file.getPath().split("!/", 2)[0] : "";
  }

  Class<?> define(String name, byte[] bytes) {
    countLoadedClass();
    return defineClass(name, bytes, 0, bytes.length, domain);
  }

  private static byte[] read(URL file) {
    try (InputStream in = file.openStream()) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new LinkageError("cannot read " + file, e);
    }
  }
}
